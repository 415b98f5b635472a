----------------------- MODULE PropertiesOfQuiescence -----------------------
(***************************************************************************)
(* The system is quiescent whenever no fair action is enabled, and in a    *)
(* quiescent state all ranks agree.                                        *)
(***************************************************************************)
EXTENDS Owing

(* The ranks that serve. A recovering rank does not know its subtrees yet. *)
LOCAL Up_ == {r \in Ranks : ~mds[r].halted /\ State(mds[r]) \in Serving}

(* No rank is missing, starting or recovering. *)
LOCAL Whole ==
    \A r \in Ranks :
        ~mds[r].halted /\ ~Unbooted(r) /\ monitor.map.state[r] \notin {"failed"} \cup Recovering

(* A quiescent state: no rank is missing, and nothing is in progress or in *)
(* flight. Only messages of clients to a stopped rank may be left, as no   *)
(* rank will handle them.                                                  *)
Quiet ==
    /\ \A p \in Ranks, q \in Ranks : net[p][q] = <<>>
    /\ \A r \in Ranks : maps[r] = <<>>
    /\ Whole
    /\ \A r \in Ranks \ Up_ : mds[r].assertion = ""
    /\ \A r \in Up_ : mds[r].exports = Empty /\ mds[r].imports = Empty /\ mds[r].contexts = <<>>
    /\ \A r \in Up_ : mds[r].remoteRequests = NoRequests
    /\ \A c \in Clients, r \in Ranks :
           calls[c][r].down = <<>> /\ (calls[c][r].up = <<>> \/ State(mds[r]) = "stopped")

(* A rank has failed or halted for good, and the others wait for nothing   *)
(* else.                                                                   *)
LOCAL Stranded ==
    /\ \E r \in Ranks : mds[r].halted \/ monitor.map.state[r] = "failed"
    /\ SomeIn(monitor.map, Recovering) => SomeIn(monitor.map, {"failed"})
    /\ \A r \in Up_ : mds[r].exports = Empty /\ DOMAIN mds[r].imports \subseteq DOMAIN mds[r].ambiguousImports

(* mds_inject_migrator_session_race makes an import wait for a client. *)
LOCAL Injected ==
    \E r \in Up_ : \E d \in DOMAIN mds[r].imports :
        mds[r].imports[d].state = "PREPPED" /\ Waits(mds[r], "Connection", d)

(* When no fair action is enabled, the system is quiescent: no migration,  *)
(* no recovery and no request of an export is in progress. If a rank has   *)
(* failed for good, or has halted when it was done with stopping, there is *)
(* no export, but an import may wait for that rank's resolve, and a        *)
(* recovery for a failed rank. Data that mds_inject_migrator_session_race  *)
(* holds back may wait for ever.                                           *)
(* Without it: a tree stays frozen for ever, or can never freeze.          *)
RestInv == (Alive /\ ~Owes) => (Quiet \/ Stranded \/ Injected)

(* When no fair action is enabled and no rank is missing, a rank that is   *)
(* still stopping has a subtree that it can export: only the bounds of the *)
(* model keep it from that.                                                *)
(* Without it: a rank never stops.                                         *)
StopEndsInv ==
    \A r \in Up_ :
        (State(mds[r]) = "stopping" /\ Quiet /\ Alive /\ ~Owes) =>
            \E d \in Held(mds[r]) : MayDrain(mds[r], d) \/ MayTrimEmptyImport(mds[r], d)

(* In a quiescent state every dirfrag has an owner, and none is frozen.    *)
(* Without it: nobody serves a directory.                                  *)
QuietOwnerInv ==
    Quiet =>
        /\ \A d \in Dirs : \E r \in Up_ : d \in Held(mds[r]) /\ AuthorityOf(mds[r], d) = Sole(r)
        /\ \A r \in Up_ : \A d \in Held(mds[r]) : mds[r].cache[d].freeze = NoDir

(* In a quiescent state every holder of a dirfrag knows its owner.         *)
(* Without it: requests are sent to the wrong server for good.             *)
QuietViewInv ==
    Quiet =>
        \A d \in Dirs : \A q \in Up_ : d \in Held(mds[q]) =>
            LET auth == AuthorityOf(mds[q], d)
            IN /\ ~IsAmbiguous(auth)
               /\ auth[1] \in Up_
               /\ d \in Held(mds[auth[1]]) /\ mds[auth[1]].cache[d].auth

(* In a quiescent state no subtree root has the authority of its parent,   *)
(* but for the auxiliary ones of mds_thrash_exports.                       *)
(* Without it: the subtree map grows with every migration.                 *)
QuietSubtreesInv ==
    Quiet =>
        \A r \in Up_ : \A d \in Held(mds[r]) \ {Root} :
            mds[r].cache[d].dirAuth = InodeAuthority(mds[r], d) =>
                Tree.settings.thrashExports /\ "AUXSUBTREE" \in mds[r].cache[d].state

(* A later instance that has not sent a rejoin to every other rank: it, or *)
(* that rank, was started after a stop.                                    *)
LOCAL Undeclared(m) ==
    m.incarnation > 1 /\ \E q \in Ranks \ {m.rank} : IsUp(m, q) /\ q \notin m.recovery.rejoinSent

(* In a quiescent state the replica map of every rank with the auth bit    *)
(* lists all holders of a replica. It lists no others but ranks that were  *)
(* stopped and started again, which need not declare what they had held.   *)
(* Without it: a holder is not told when the tree moves.                   *)
ReplicaMapInv ==
    LET listed(r, d) == DOMAIN mds[r].cache[d].replicas \cap Up_
        holders(r, d) == {q \in Up_ \ {r} : d \in Held(mds[q])}
    IN Quiet =>
        \A d \in Dirs : \A r \in Up_ : d \in Held(mds[r]) /\ mds[r].cache[d].auth =>
            /\ holders(r, d) \subseteq listed(r, d)
            /\ \A q \in listed(r, d) \ holders(r, d) : Undeclared(mds[q])

(* In a quiescent state a replica has the nonce that its owner has         *)
(* recorded for it.                                                        *)
(* Without it: the owner ignores the replica's expire, and can never trim  *)
(* the dirfrag.                                                            *)
NoncesInv ==
    Quiet =>
        \A r \in Up_, q \in Up_ : \A d \in Held(mds[r]) \cap Held(mds[q]) :
            LET replicas == mds[r].cache[d].replicas
            IN q \in DOMAIN replicas => replicas[q] = mds[q].cache[d].nonce

(* In a quiescent state no rank waits for a resolve, a rejoin or a client  *)
(* to reconnect, and none has kept caps that it has heard of in a          *)
(* recovery. Whose answer to a rejoin is missing matters to a rank in      *)
(* rejoin only.                                                            *)
(* Without it: the next recovery waits for what never comes.               *)
QuietRecoveryInv ==
    Quiet =>
        \A r \in Up_ :
            LET recovery == mds[r].recovery
                sessions == mds[r].sessionMap
            IN /\ recovery.resolveGather = {} /\ recovery.rejoinGather = {}
               /\ ~recovery.resolvesPending /\ ~recovery.rejoinsPending /\ OpenInos(mds[r]) = Empty
               /\ sessions.reconnectGather = {} /\ sessions.reconnected = Empty
               /\ sessions.rejoin = NoRejoin
=============================================================================
