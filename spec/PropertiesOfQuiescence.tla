----------------------- MODULE PropertiesOfQuiescence -----------------------
(***************************************************************************)
(* The system is quiescent whenever no fair action is enabled, and in a    *)
(* quiescent state all ranks agree.                                        *)
(***************************************************************************)
EXTENDS Owing
LOCAL INSTANCE PropertyPhases

(* Whether rank r has halted at the end of its stop. It counts as stopped, *)
(* since no standby replaces it, and it reads no more messages or maps.    *)
LOCAL HaltedInStop(r) == mds[r].halted /\ monitor.map.state[r] = "stopped"

(* Whether every rank runs or has stopped, and none is recovering. *)
LOCAL Whole ==
    \A r \in Ranks :
        /\ mds[r].halted => HaltedInStop(r)
        /\ ~Unbooted(r) /\ monitor.map.state[r] \notin {"failed"} \cup Recovering

(* Whether the state is quiescent: no rank is down or recovering, except   *)
(* for stopped ranks, and nothing is in progress or in flight. Only        *)
(* messages that a stopped rank will never handle may remain. A client     *)
(* that has a session with such a rank has yet to see its stop.            *)
Quiet ==
    /\ \A p \in Ranks, q \in Ranks : net[p][q] = <<>> \/ HaltedInStop(q)
    /\ \A r \in Ranks : maps[r] = <<>> \/ HaltedInStop(r)
    /\ Whole
    /\ \A r \in Ranks \ Servers(mds) : mds[r].assertion = ""
    /\ \A r \in Servers(mds) : mds[r].exports = Empty /\ mds[r].imports = Empty /\ mds[r].contexts = <<>>
    /\ \A r \in Servers(mds) : mds[r].remoteRequests = NoRequests
    /\ \A c \in Clients, r \in Ranks :
           /\ calls[c][r].down = <<>>
           /\ calls[c][r].up = <<>> \/ State(mds[r]) = "stopped" \/ HaltedInStop(r)
           /\ r \in DOMAIN clients[c].sessions => monitor.map.state[r] # "stopped"

(* Whether a rank has failed, and the other ranks wait only for that rank. *)
LOCAL Stranded ==
    /\ SomeIn(monitor.map, {"failed"})
    /\ \A r \in Servers(mds) :
           mds[r].exports = Empty /\ DOMAIN mds[r].imports \subseteq DOMAIN mds[r].ambiguousImports

(* Whether mds_inject_migrator_session_race makes an import wait for a     *)
(* client.                                                                 *)
LOCAL Injected ==
    \E r \in Servers(mds) : \E d \in DOMAIN mds[r].imports :
        mds[r].imports[d].state = "PREPPED" /\ Waits(mds[r], "Connection", d)

(* When no fair action is enabled, the system is quiescent: no migration,  *)
(* recovery or request of an export is in progress. There are two          *)
(* exceptions, which Ceph ends when a daemon or client arrives. If a       *)
(* failed rank has no standby, an import may wait for its resolve and a    *)
(* recovery may wait for that rank, but no export remains. An import that  *)
(* mds_inject_migrator_session_race delays may wait for a client to        *)
(* connect.                                                                *)
(* Without it: a subtree stays frozen forever, or can never freeze.        *)
RestInv == (Alive /\ ~Owes) => (Quiet \/ Stranded \/ Injected)

(* When no fair action is enabled and the system is quiescent, a rank that *)
(* is still stopping has a subtree that it could export. Ceph exports it   *)
(* in the next pass, of which the model has only a few.                    *)
(* Without it: a rank never stops.                                         *)
StopEndsInv ==
    \A r \in Servers(mds) :
        (State(mds[r]) = "stopping" /\ Quiet /\ Alive /\ ~Owes) =>
            \E d \in Held(mds[r]) : MayDrain(mds[r], d) \/ MayTrimEmptyImport(mds[r], d)

(* In a quiescent state, no stopping rank has a subtree whose inode        *)
(* belongs to another rank that is read-only. Every pass exports the       *)
(* subtree to that rank, which refuses it.                                 *)
(* Without it: a rank never stops.                                         *)
StopCanEndInv ==
    \A r \in Servers(mds), q \in Servers(mds) :
        (r # q /\ State(mds[r]) = "stopping" /\ mds[q].readonly /\ Quiet) =>
            \A d \in Held(mds[r]) \ {Root} : mds[r].cache[d].auth => InodeAuthority(mds[r], d)[1] # q

(* In a quiescent state, every dirfrag has an owner, and no dirfrag is     *)
(* frozen or freezing.                                                     *)
(* Without it: nobody serves a directory.                                  *)
QuietOwnerInv ==
    Quiet =>
        /\ \A d \in Dirs : \E r \in Servers(mds) : d \in Held(mds[r]) /\ AuthorityOf(mds[r], d) = Sole(r)
        /\ \A r \in Servers(mds) : \A d \in Held(mds[r]) : mds[r].cache[d].freeze = NoDir

(* In a quiescent state, every rank that caches a dirfrag knows its owner. *)
(* Without it: requests are sent to the wrong server forever.              *)
QuietViewInv ==
    Quiet =>
        \A d \in Dirs : \A q \in Servers(mds) : d \in Held(mds[q]) =>
            LET auth == AuthorityOf(mds[q], d)
            IN /\ ~IsAmbiguous(auth)
               /\ auth[1] \in Servers(mds)
               /\ d \in Held(mds[auth[1]]) /\ mds[auth[1]].cache[d].auth

(* In a quiescent state, no subtree root has the same authority as its     *)
(* parent, except the auxiliary subtrees that export pins and              *)
(* mds_thrash_exports create.                                              *)
(* Without it: the subtree map grows with every migration.                 *)
QuietSubtreesInv ==
    Quiet =>
        \A r \in Servers(mds) : \A d \in Held(mds[r]) \ {Root} :
            mds[r].cache[d].dirAuth = InodeAuthority(mds[r], d) =>
                /\ Tree.settings.thrashExports \/ mds[r].cache[d].auth
                /\ "AUXSUBTREE" \in mds[r].cache[d].state

(* In a quiescent state, the replica map of a dirfrag's owner lists        *)
(* exactly the serving ranks that hold a replica.                          *)
(* Without it: a replica holder is not notified when the subtree migrates, *)
(* or a lock waits forever for a rank that holds no replica.               *)
ReplicaMapInv ==
    LET listed(r, d) == DOMAIN mds[r].cache[d].replicas \cap Servers(mds)
        holders(r, d) == {q \in Servers(mds) \ {r} : d \in Held(mds[q])}
    IN Quiet =>
        \A d \in Dirs : \A r \in Servers(mds) : d \in Held(mds[r]) /\ mds[r].cache[d].auth =>
            listed(r, d) = holders(r, d)

(* In a quiescent state, each replica has the nonce (version number) that  *)
(* its owner has recorded for it.                                          *)
(* Without it: the owner ignores the expire message of a dropped replica,  *)
(* and can never trim the dirfrag.                                         *)
NoncesInv ==
    Quiet =>
        \A r \in Servers(mds), q \in Servers(mds) : \A d \in Held(mds[r]) \cap Held(mds[q]) :
            LET replicas == mds[r].cache[d].replicas
            IN q \in DOMAIN replicas => replicas[q] = mds[q].cache[d].nonce

(* In a quiescent state, no rank waits for a resolve, a rejoin, another    *)
(* rank's rejoin ack, a client's reconnect or the reply to a discover, and *)
(* no rank still records caps that were reported during a recovery. A rank *)
(* may count its own ack as missing, which matters only before it serves.  *)
(* A discover may wait for a starting rank, since Ceph repeats it when     *)
(* that rank is active.                                                    *)
(* Without it: the next recovery waits for a message that never arrives,   *)
(* or an inode stays pinned forever.                                       *)
QuietRecoveryInv ==
    Quiet =>
        \A r \in Servers(mds) :
            LET recovery == mds[r].recovery
                sessions == mds[r].sessionMap
            IN /\ recovery.resolveGather = {} /\ recovery.rejoinGather = {}
               /\ recovery.rejoinAckGather \subseteq {r}
               /\ ~recovery.resolvesPending /\ ~recovery.rejoinsPending /\ OpenInos(mds[r]) = Empty
               /\ ~SnapTableOf(mds[r]).awaited
               /\ sessions.reconnectGather = {} /\ sessions.reconnected = Empty
               /\ sessions.rejoin = NoRejoin
               /\ \A q \in DOMAIN Discovers(mds[r]) : mds[r].map.state[q] = "starting"

(* When no fair action is enabled and the system is quiescent, no serving  *)
(* rank has a waiter.                                                      *)
(* Without it: a request or a look-up is never answered.                   *)
WaitersInv ==
    \A r \in Servers(mds) : (mds[r].waiting # <<>> /\ Quiet /\ Alive) => Owes

(* In a quiescent state, no replica map lists a rank that has stopped.     *)
(* Without it: a lock waits forever for the stopped rank's answer, and     *)
(* clients hang.                                                           *)
StoppedReplicasInv ==
    Quiet =>
        \A r \in Servers(mds) : \A d \in Held(mds[r]) : \A q \in DOMAIN mds[r].cache[d].replicas :
            mds[r].map.state[q] # "stopped"

(* Whether r has begun the only export so far, and nothing can have        *)
(* interfered with it.                                                     *)
LOCAL IsOnlyExporter(r) ==
    /\ MaxLocks + MaxWaiters + MaxRequests + MaxLapses = 0 /\ Tree.untargeted = {}
    /\ \A q \in Ranks :
           /\ mds[q].lastTid = (IF q = r THEN 1 ELSE 0)
           /\ mds[q].incarnation = 1 /\ ~mds[q].halted /\ ~mds[q].readonly
           /\ q = r \/ State(mds[q]) = "active"

(* In a quiescent state after a single export, whether requested or part   *)
(* of a stop, a subtree of the exporter has a new owner, unless something  *)
(* may have interfered: a failure, a read-only rank or the stop of another *)
(* rank, or in the model a lock, a waiting request or a missing export     *)
(* target.                                                                 *)
(* Without it: every export is cancelled, so load is never balanced and no *)
(* rank can stop.                                                          *)
ExportMovesInv ==
    \A r \in Ranks :
        IsOnlyExporter(r) /\ Quiet =>
            \E d \in Dirs, p \in Ranks \ {r} : OwnerAtStart(d) = r /\ d \in Held(mds[p]) /\ mds[p].cache[d].auth
=============================================================================
