------------------------------- MODULE Taking -------------------------------
(***************************************************************************)
(* The importer in LOGGINGSTART, ACKING, FINISHING and ANNOUNCING: it      *)
(* takes over the subtree.                                                 *)
(***************************************************************************)
EXTENDS Importing, Emptying
LOCAL Msg == INSTANCE MdsMessages

(***************************************************************************)
(* HandleExportDir(r, p)      WHO: importer      PREPPED -> LOGGINGSTART   *)
(* CEPH: handle_export_dir                                                 *)
(* The importer decodes the subtree and journals that it may own it. From  *)
(* here on the authority pair names the importer first, and the sessions   *)
(* of the subtree's clients are marked as importing.                       *)
(***************************************************************************)
LOCAL Decode(t, d, from, replicas, empty) ==
    LET rank == t.mds.rank
        left(q) == \/ t.mds.map.state[q] \in {"stopped", "starting"}
                   \/ t.mds.map.state[q] \in Serving /\ q \notin t.mds.imports[d].bystanders
        former == {q \in Ranks : DropStoppedReplicas /\ left(q)}
        taken(y) == Put(Drop(replicas[y], {rank} \cup former), from, 1)
        items(y) == IF y \in empty THEN {"EMPTY"} ELSE {}
        open(x, y) ==
            IF y \in Held(x.mds) THEN x
            ELSE [x EXCEPT !.mds.cache = Put(@, y, ReplicaDirfrag(Inherit, 0))]
        take(x, y) ==
            LET opened == open(x, y)
            IN DeferToUnfreeze([opened EXCEPT !.mds.cache[y] =
                   [@ EXCEPT !.auth = TRUE, !.nonce = 0, !.replicas = taken(y),
                             !.freeze = IF @ = NoDir THEN d ELSE @, !.frozen = TRUE,
                             !.state = @ \cup items(y)]], y)
        inode(x, z) == [x EXCEPT !.mds.inodes = Put(@, z, IF z \in DOMAIN @ THEN @[z] ELSE {})]
        inodes == {z \in Dirs \ {Root} : Parent[z] \in DOMAIN replicas}
    IN FoldDown(inode, FoldDown(take, t, DOMAIN replicas), inodes)

LOCAL HandleDir(received, from, message) ==
    LET t == KillAt(received, "ImportDirReceived")
        m == t.mds
        d == message.dir
        e == m.imports[d]
        mine == AdjustSubtreeAuth(t, d, <<m.rank, from>>)
        decoded == Decode(mine, d, from, message.replicas, message.empty)
        bounded == VerifySubtreeBounds(
                       Check(decoded, message.bounds \subseteq Held(m), "HandleExportDirBound"),
                       d, message.bounds)
        from_ == DOMAIN message.caps
        sessions == Expected(m, UNION {DOMAIN message.caps[x] : x \in from_})
        marked == PinImportingCaps(PrepareForceOpenSessions([bounded EXCEPT !.mds.importing = @ + 1],
                                                            DOMAIN sessions), from_)
        logging == [marked EXCEPT !.mds.imports[d] =
                       [state |-> "LOGGINGSTART", peer |-> e.peer, tid |-> e.tid, bounds |-> e.bounds,
                        bystanders |-> e.bystanders, peerExports |-> message.caps]]
    IN IF d \notin Held(m) THEN Check(t, FALSE, "HandleExportDirDir")
       ELSE IF m.cache[d].auth THEN Check(t, FALSE, "HandleExportDirAuth")
       ELSE IF m.cache[d].freeze = NoDir THEN Check(t, FALSE, "HandleExportDirFreeze")
       ELSE IF d \notin DOMAIN m.imports THEN Check(t, FALSE, "HandleExportDirEntry")
       ELSE IF e.state # "PREPPED" THEN Check(t, FALSE, "HandleExportDirState")
       ELSE IF e.tid # message.tid THEN Check(t, FALSE, "HandleExportDirTid")
       ELSE IF e.peer # from THEN Check(t, FALSE, "HandleExportDirPeer")
       ELSE Submit(KillAt(logging, "ImportLoggingStart"),
                   [kind |-> "EImportStart", dir |-> d, bounds |-> message.bounds, from |-> from,
                    sessions |-> sessions])

(* With mds_inject_migrator_session_race, the data wait until a client     *)
(* without a session here connects. In Ceph they would wait again if the   *)
(* option were still set; the model assumes that it has been unset by      *)
(* then.                                                                   *)
LOCAL Dispatch_(t, from, message) ==
    IF Tree.settings.injectSessionRace
    THEN WaitFor(t, "Connection", {message.dir},
                 [kind |-> "RetryExportDir", from |-> from, message |-> message])
    ELSE HandleDir(t, from, message)

HandleExportDir(r, p) == /\ Receive(r, p, "MExportDir", Dispatch_)

(***************************************************************************)
(* RetryExportDir(r)      WHO: importer      PREPPED -> LOGGINGSTART       *)
(* CEPH: C_MDS_RetryMessage                                                *)
(* A client has connected, and the importer handles the delayed            *)
(* MExportDir. It drops the message if the sender is down or has been      *)
(* replaced.                                                               *)
(***************************************************************************)
LOCAL RetryDir(t, c) ==
    IF IsUp(t.mds, c.from) /\ t.mds.map.incarnation[c.from] = c.message.sender
    THEN HandleDir(t, c.from, c.message) ELSE t

RetryExportDir(r) == /\ RunContext(r, "RetryExportDir", RetryDir)

---------------------------------------------------------------------------
(***************************************************************************)
(* ImportLoggedStart(r)      WHO: importer      LOGGINGSTART -> ACKING     *)
(* CEPH: import_logged_start                                               *)
(* The import is durable, and the importer acknowledges it. Nautilus does  *)
(* not check which attempt the journal entry belongs to, although it could *)
(* if the import recorded the position of its entry. If the import was     *)
(* aborted meanwhile, the importer only removes its marks from the         *)
(* sessions.                                                               *)
(***************************************************************************)
LOCAL IsOfEarlier(m, entry) ==
    \E i \in DOMAIN m.journal : m.journal[i].kind = "EImportStart" /\ m.journal[i].dir = entry.dir

LOCAL LoggedStart(t, entry) ==
    LET m == t.mds
        d == entry.dir
        durable == Write(t, entry)
        e == m.imports[d]
        acking == KillAt([durable EXCEPT !.mds.imports[d] =
                             [state |-> "ACKING", peer |-> e.peer, tid |-> e.tid, bounds |-> e.bounds,
                              bystanders |-> e.bystanders, peerExports |-> e.peerExports,
                              sessions |-> entry.sessions]], "ImportAcking")
        opened == FinishForceOpenSessions(acking, entry.sessions)
        capped == AddImportedCaps(opened, Admitted(e.peerExports, entry.sessions))
        ack == Msg!MExportDirAck(d, e.tid, ImportedCaps(capped.mds, e.peerExports, entry.sessions))
        aborted == UnmarkReversed(FinishForceOpenSessions(durable, entry.sessions), entry.sessions)
    IN IF d \notin DOMAIN m.imports THEN aborted
       ELSE IF m.imports[d].state # "LOGGINGSTART" THEN aborted
       ELSE IF MatchImportStart /\ IsOfEarlier(m, entry) THEN aborted
       ELSE KillAt(Send(capped, entry.from, ack), "ImportAckSent")

ImportLoggedStart(r) == /\ Complete(r, {"EImportStart"}, LoggedStart)

---------------------------------------------------------------------------
(* Ends a successful import, in the same order as import_finish with its   *)
(* flag `last` in Nautilus. An empty subtree is exported to the owner of   *)
(* its inode in the same step.                                             *)
LOCAL Conclude(t, d, notify) ==
    LET m == t.mds
        e == m.imports[d]
        bounds == Bounds(m, d)
        news == Notify(d, e.tid, FALSE, <<e.peer, m.rank>>, Sole(m.rank), bounds)
        told == IF notify THEN SendAll(t, e.bystanders, news) ELSE t
        erased == Erase(ImportRemovePins(told, d, bounds), d)
        logged == Submit(erased, [kind |-> "EImportFinish", dir |-> d, bounds |-> bounds, success |-> TRUE])
        merged == TrySubtreeMerge(UnfreezeTree(ProcessDelayedExpire(logged, d), d), d)
        resolved == MaybeSendPendingResolves(UnpinImportingCaps(merged, DOMAIN e.peerExports))
        vain(x) == IsEmpty(x.mds, d) /\ ~IsInodeAuth(x.mds, d)
    IN Then(resolved, LAMBDA x : IF vain(x) THEN ExportEmptyImport(x, d) ELSE x)

(***************************************************************************)
(* The phase ANNOUNCING of the repair AnnounceImport. The subtree stays    *)
(* frozen until every bystander has its new authority, so the bounds in    *)
(* the notification cannot become outdated. AnnouncedToBystander stops     *)
(* waiting for a bystander that has acknowledged it, has failed or has     *)
(* stopped. An exporter that has stopped has notified the bystanders       *)
(* itself.                                                                 *)
(***************************************************************************)
LOCAL ConcludeUnlessAwaited(t, d, e) ==
    Then(Import(t, d, e), LAMBDA x : IF e.bystanders = {} THEN Conclude(x, d, FALSE) ELSE x)

LOCAL AnnounceOutcome(t, d) ==
    LET m == t.mds
        e == m.imports[d]
        failed == m.map.state[e.peer] \in {"failed"} \cup Recovering
        told == {q \in e.bystanders : failed /\ m.map.state[q] \in Serving}
        news == Notify(d, e.tid, TRUE, <<e.peer, m.rank>>, Sole(m.rank), Bounds(m, d))
    IN ConcludeUnlessAwaited(SendAll(t, told, news), d,
           [state |-> "ANNOUNCING", peer |-> e.peer, tid |-> e.tid, bounds |-> e.bounds, bystanders |-> told,
            peerExports |-> TLCEval([y \in DOMAIN e.peerExports |-> Empty])])

AnnouncedToBystander(t, d, who) ==
    ConcludeUnlessAwaited(t, d, [t.mds.imports[d] EXCEPT !.bystanders = @ \ {who}])

ImportFinish(t, d, notify, last) ==
    LET m == t.mds
        acking == m.imports[d].state = "ACKING"
        known == Check(t, m.imports[d].state \in {"ACKING", "FINISHING"}, "ImportFinishState")
        auth == Check(known, acking => m.cache[d].auth, "ImportFinishAuth")
        mine == KillAt(IF acking THEN AdjustSubtreeAuth(auth, d, <<m.rank, m.rank>>) ELSE auth,
                       "ImportFinishing")
        e == m.imports[d]
        capped == FinishImportedCaps(mine, e.peer, Admitted(e.peerExports, e.sessions))
        released == IF acking THEN Unmark(capped, e.sessions) ELSE mine
        finishing == [state |-> "FINISHING", peer |-> e.peer, tid |-> e.tid, bounds |-> e.bounds,
                      bystanders |-> e.bystanders, peerExports |-> TLCEval([y \in DOMAIN e.peerExports |-> Empty])]
        early == Then(Check(released, acking, "ImportFinishEarly"), LAMBDA x :
                    [x EXCEPT !.mds.imports[d] = finishing])
        end(x) == IF notify /\ "AnnounceImport" \in Repairs THEN AnnounceOutcome(x, d) ELSE Conclude(x, d, notify)
    IN IF last THEN Then(released, end) ELSE early

(***************************************************************************)
(* HandleExportFinish(r, p)    WHO: importer    ACKING -> FINISHING -> end *)
(* CEPH: handle_export_finish                                              *)
(* The export is durable. The first MExportDirFinish arrives while         *)
(* bystanders have yet to acknowledge, and lets the importer serve         *)
(* clients. The last MExportDirFinish ends the import.                     *)
(***************************************************************************)
LOCAL HandleFinish(t, from, message) ==
    LET m == t.mds
        d == message.dir
    IN IF d \notin Held(m) THEN Check(t, FALSE, "HandleExportFinishDir")
       ELSE IF d \notin DOMAIN m.imports THEN Check(t, FALSE, "HandleExportFinishEntry")
       ELSE IF "KeepOwnSubtrees" \in Repairs /\ d \in DOMAIN m.ambiguousImports THEN t
       ELSE IF m.imports[d].tid # message.tid THEN Check(t, FALSE, "HandleExportFinishTid")
       ELSE ImportFinish(t, d, FALSE, message.last)

HandleExportFinish(r, p) == /\ Receive(r, p, "MExportDirFinish", HandleFinish)

(***************************************************************************)
(* JournalSafe(r)      WHO: any rank                                       *)
(* CEPH: EImportFinish and ESubtreeMap are submitted without a completion  *)
(* An EImportFinish or an ESubtreeMap becomes durable. Nothing waits for   *)
(* it.                                                                     *)
(***************************************************************************)
JournalSafe(r) == /\ Complete(r, {"EImportFinish", "ESubtreeMap"}, Write)
=============================================================================
