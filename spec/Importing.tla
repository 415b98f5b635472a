----------------------------- MODULE Importing ------------------------------
(***************************************************************************)
(* The importer in DISCOVERING, DISCOVERED, PREPPING and PREPPED.          *)
(*                                                                         *)
(* An import's entry has the exporter (`peer`) and the number of the       *)
(* attempt (`tid`). From PREPPING on it also has the bounds and the        *)
(* bystanders that the exporter named.                                     *)
(***************************************************************************)
EXTENDS Reversing
LOCAL Msg == INSTANCE MdsMessages

Import(t, d, entry) == [t EXCEPT !.mds.imports = Put(@, d, entry)]

---------------------------------------------------------------------------
LOCAL DiscoverAck(message, success) == Msg!MExportDirDiscoverAck(message.dir, message.tid, success)

LOCAL Decline(t, from, message) ==
    LET erased == IF /\ EraseDeclinedImport /\ Attempt(t.mds, message.dir, from, message)
                     /\ "KeepOwnSubtrees" \in Repairs => t.mds.imports[message.dir].state = "DISCOVERING"
                  THEN ImportReverseDiscovering(t, message.dir) ELSE t
    IN Send(erased, from, DiscoverAck(message, FALSE))

(* Looks up the inode of the offered dirfrag. Once the inode is cached,    *)
(* pins it and acknowledges the discover. A rank that has just recovered   *)
(* first waits for the root dirfrag.                                       *)
LOCAL FindInode(t, from, message) ==
    LET d == message.dir
        looking == KillAt(t, "ImportDiscovering")
        discovered == [looking EXCEPT !.mds.imports[d].state = "DISCOVERED"]
        pinned == Pin(discovered, d, "IMPORTING")
        resume == [kind |-> "ResumeExportDiscover", from |-> from, message |-> message]
    IN IF OpensRoot(t.mds) THEN WaitFor(t, "Dir", {Root}, resume)
       ELSE IF d \notin DOMAIN t.mds.inodes THEN PathTraverse(looking, d, resume)
       ELSE KillAt(Send(pinned, from, DiscoverAck(message, TRUE)), "ImportDiscoverAckSent")

(***************************************************************************)
(* HandleExportDiscover(r, p)      WHO: importer      -> DISCOVERING       *)
(* CEPH: handle_export_discover                                            *)
(* An exporter offers a subtree. The importer creates an entry and looks   *)
(* up the inode of the subtree's root. A rank that is not active declines. *)
(***************************************************************************)
LOCAL HandleDiscoverFirst(t, from, message) ==
    LET d == message.dir
        entry == [state |-> "DISCOVERING", peer |-> from, tid |-> message.tid]
        known == d \in DOMAIN t.mds.imports
        recovers == DeclineWhileDegraded /\ Degraded(t.mds)
    IN IF State(t.mds) # "active" \/ recovers THEN Decline(t, from, message)
       ELSE IF known /\ DeclineSecondDiscover THEN Send(t, from, DiscoverAck(message, FALSE))
       ELSE FindInode(Import(Check(t, ~known, "HandleExportDiscoverEntry"), d, entry), from, message)

HandleExportDiscover(r, p) == /\ Receive(r, p, "MExportDirDiscover", HandleDiscoverFirst)

(***************************************************************************)
(* ResumeExportDiscover(r)    WHO: importer    DISCOVERING -> DISCOVERED   *)
(* CEPH: handle_export_discover, started                                   *)
(* The look-up of the inode continues. A rank that is not active declines  *)
(* before it checks the attempt, so it answers even an attempt that has    *)
(* ended.                                                                  *)
(***************************************************************************)
LOCAL ResumeDiscover(t, c) ==
    LET d == c.message.dir
        past == Attempt(t.mds, d, c.from, c.message) /\ t.mds.imports[d].state # "DISCOVERING"
        replaced == MatchDecline /\ c.message.sender # t.mds.map.incarnation[c.from]
    IN IF IgnoreResumedDiscover /\ past THEN t
       ELSE IF State(t.mds) # "active" THEN (IF replaced THEN t ELSE Decline(t, c.from, c.message))
       ELSE IF ~Attempt(t.mds, d, c.from, c.message) THEN t
       ELSE FindInode(Check(t, t.mds.imports[d].state = "DISCOVERING", "ResumeExportDiscoverState"),
                      c.from, c.message)

ResumeExportDiscover(r) == /\ RunContext(r, "ResumeExportDiscover", ResumeDiscover)

---------------------------------------------------------------------------
LOCAL PrepAck(message, success) == Msg!MExportDirPrepAck(message.dir, message.tid, success)

LOCAL AnswerPrep(t, from, message, success) ==
    KillAt(Reply(t, from, message.sender, PrepAck(message, success)), "ImportPrepAckSent")

LOCAL PrepFail(t, from, message) ==
    AnswerPrep(ImportReversePrepping(t, message.dir), from, message, FALSE)

LOCAL PinBounds(t, bounds) ==
    LET pin(x, b) == Flag(x, b, "IMPORTBOUND") IN FoldDown(pin, t, bounds)

(* Enters PREPPED once all bounds are cached: sets the authority pair to   *)
(* <<exporter, importer>>, freezes the subtree, and acknowledges the prep. *)
LOCAL Prepped(t, from, message) ==
    LET d == message.dir
        shared == AdjustBoundedSubtreeAuth(t, d, message.bounds, <<from, t.mds.rank>>)
        frozen == FreezeReplicaTree(VerifySubtreeBounds(shared, d, message.bounds), d)
    IN Then(frozen, LAMBDA x :
            AnswerPrep([x EXCEPT !.mds.imports[d].state = "PREPPED"], from, message, TRUE))

LOCAL OpenBounds(t, from, message) ==
    LET m == t.mds
        d == message.dir
        missing == message.bounds \ Held(m)
        pinned == PinBounds(t, message.bounds \cap Held(m))
    IN IF State(m) # "active" THEN PrepFail(t, from, message)
       ELSE IF missing # {}
       THEN OpenRemoteDirfrags(pinned, missing,
                [kind |-> "ResumeExportPrep", from |-> from, message |-> message])
       ELSE IF m.readonly \/ d \in DOMAIN m.locked THEN PrepFail(pinned, from, message)
       ELSE Prepped(pinned, from, message)

(* Adds the replicas that the message carries: the dirfrags between d and  *)
(* its bounds.                                                             *)
LOCAL Assimilate(t, from, message) ==
    LET d == message.dir
        inner == UNION {Path[b] \cap Below[d] : b \in message.bounds}
        add(x, y) ==
            LET inode == AddReplicaInode(x, y)
            IN IF y \in DOMAIN message.trace THEN AddReplicaDir(inode, y, message.trace[y], from) ELSE inode
        stick(x, b) == Pin(x, b, "STICKY")
    IN FoldDown(stick, FoldDown(add, t, inner), message.bounds)

(***************************************************************************)
(* HandleExportPrep(r, p)      WHO: importer      DISCOVERED -> PREPPING   *)
(* CEPH: handle_export_prep, first pass                                    *)
(* The importer adds replicas of the subtree's root and of the dirfrags    *)
(* down to its bounds, and opens the bounds. If no bound is missing, it    *)
(* enters PREPPED in the same step. The handler does not compare the       *)
(* attempt.                                                                *)
(***************************************************************************)
LOCAL HandlePrep(t, from, message) ==
    LET m == t.mds
        d == message.dir
        based == Check(AddReplicaDir(t, d, message.nonce, from),
                       d \in Held(m) => ~m.cache[d].auth, "HandleExportPrepAuth")
        bystanders == {q \in message.bystanders : "ForgetDeparted" \in Repairs => m.map.state[q] \in Serving}
        entered == Import(based, d, [state |-> "PREPPING", peer |-> from, tid |-> m.imports[d].tid,
                                     bounds |-> message.bounds, bystanders |-> bystanders])
        moved == Flag(Unpin(KillAt(entered, "ImportPrepping"), d, "IMPORTING"), d, "IMPORTING")
    IN IF d \notin DOMAIN m.imports THEN Check(t, FALSE, "HandleExportPrepEntry")
       ELSE IF m.imports[d].state # "DISCOVERED" THEN Check(t, FALSE, "HandleExportPrepState")
       ELSE IF m.imports[d].peer # from THEN Check(t, FALSE, "HandleExportPrepPeer")
       ELSE IF d \notin DOMAIN m.inodes THEN Check(t, FALSE, "HandleExportPrepInode")
       ELSE OpenBounds(Assimilate(moved, from, message), from, message)

HandleExportPrep(r, p) == /\ Receive(r, p, "MExportDirPrep", HandlePrep)

(***************************************************************************)
(* ResumeExportPrep(r)      WHO: importer      PREPPING -> PREPPED         *)
(* CEPH: handle_export_prep, did_assim                                     *)
(* The missing bounds have been discovered, and the importer continues     *)
(* with the prep.                                                          *)
(***************************************************************************)
LOCAL ResumePrep(t, c) ==
    LET m == t.mds
        d == c.message.dir
        replaced == MatchResumedPrep /\ c.message.sender # m.map.incarnation[c.from]
    IN IF replaced \/ ~Attempt(m, d, c.from, c.message) THEN t
       ELSE IF m.imports[d].state # "PREPPING" THEN Check(t, FALSE, "ResumeExportPrepState")
       ELSE IF d \notin Held(m) THEN Check(t, FALSE, "ResumeExportPrepDir")
       ELSE IF m.cache[d].auth THEN Check(t, FALSE, "HandleExportPrepAuth")
       ELSE OpenBounds(t, c.from, c.message)

ResumeExportPrep(r) == /\ RunContext(r, "ResumeExportPrep", ResumePrep)

=============================================================================
