------------------------------- MODULE Owing --------------------------------
(***************************************************************************)
(* Whether a fair action is enabled: the guards of Protocol, by source.    *)
(* They are written out since TLC needs seconds a state for ENABLED. The   *)
(* kernel derives the same from its enabled events, and conformance        *)
(* compares the two in every state.                                        *)
(***************************************************************************)
EXTENDS Migration

OwesContext(r) == mds[r].contexts # <<>> /\ Runs(r)
OwesMessage(r, p) ==
    \/ Stale(r, p) /\ Alive
    \/ /\ net[p][r] # <<>> /\ Idle(r)
       /\ Head(net[p][r]).epoch <= mds[r].map.epoch
       /\ Head(net[p][r]).sender <= mds[r].map.incarnation[p]
OwesJournal(r) == mds[r].journal # <<>> /\ Idle(r)
OwesMap(r) == (maps[r] # <<>> /\ Idle(r)) \/ (Unbooted(r) /\ Alive)
OwesFlush(r) == mds[r].flushes # {} /\ Idle(r)
OwesRequest(r) ==
    /\ Idle(r)
    /\ \/ mds[r].clientPins # {} \/ mds[r].uncommitted # {}
       \/ \E d \in DOMAIN mds[r].locked : RevocationEnds(d)

OwesTick(r) ==
    LET m == mds[r]
        stale(d) ==
            /\ m.exports[d].state \in {"DISCOVERING", "FREEZING"}
            /\ m.exports[d].remoteWaiters \/ IsFreezing(m, Parent[d])
    IN Idle(r) /\ State(m) = "active" /\ FreezesGoStale /\ \E d \in DOMAIN m.exports : stale(d)

OwesShutdown(r) ==
    LET m == mds[r]
    IN /\ State(m) = "stopping" /\ Idle(r)
       /\ \/ MayTerminate(m)
          \/ \E d \in Dirs : MayTrimDirfrag(m, d) \/ MayTrimInode(m, d)
          \/ budget.drains > 0 /\ \E d \in Held(m) : MayDrain(m, d) \/ MayTrimEmptyImport(m, d)
          \/ MayAskToStop(m)

(* A rank handles a client's message, or finds that the client is gone or  *)
(* blacklisted.                                                            *)
OwesReconnect(r) ==
    /\ Idle(r) /\ State(mds[r]) \in AtLeastReconnect
    /\ \E c \in Clients :
           \/ calls[c][r].up # <<>> /\ Head(calls[c][r].up).type \in {"ClientReconnect", "Silence"}
           \/ clients[c].gone /\ MayTick(mds[r], c)
           \/ IsBlacklisted(clients[c]) /\ MayApplyBlacklist(mds[r], c)

OwesClient(r) ==
    /\ ServesClients(r)
    /\ \E c \in Clients :
           \/ calls[c][r].up # <<>>
           \/ clients[c].gone /\ MayFindIdle(mds[r], c)
           \/ MayKill(mds[r], c)

(* A client handles a rank's message, or is gone and the messenger drops   *)
(* it.                                                                     *)
OwesCall(c) == Alive /\ \E r \in Ranks : calls[c][r].down # <<>>

OwesPublishing ==
    /\ Alive
    /\ \/ \E r \in Ranks : MayStop(r) \/ MayGoOn(r)
       \/ \E r \in Ranks : Member(r) /\ mds[r].halted /\ ~Unbooted(r)
       \/ budget.standbys > 0 /\ \E r \in Ranks : monitor.map.state[r] = "failed" /\ mds[r].halted
       \/ \E r \in Ranks :
              monitor.map.state[r] \in Serving /\ Cardinality(monitor.map.targets[r]) < Tree.ranks - 1

(* A rank that is marked as failed halts. *)
OwesHalt(r) == monitor.map.state[r] = "failed" /\ ~mds[r].halted /\ Alive

Owes ==
    \/ \E r \in Ranks, p \in Ranks : OwesMessage(r, p)
    \/ \E c \in Clients : OwesCall(c)
    \/ \E r \in Ranks :
          \/ OwesContext(r) \/ OwesJournal(r) \/ OwesMap(r) \/ OwesFlush(r)
          \/ OwesRequest(r) \/ OwesTick(r) \/ OwesShutdown(r) \/ OwesHalt(r)
          \/ OwesClient(r) \/ OwesReconnect(r)
    \/ OwesPublishing
=============================================================================
