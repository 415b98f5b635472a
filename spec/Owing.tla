------------------------------- MODULE Owing --------------------------------
(***************************************************************************)
(* Whether a weakly fair action is enabled; the system then "owes" a step. *)
(* Each operator Owes... gives the guards of Protocol for one source of    *)
(* steps. They are written out because TLC needs seconds per state for     *)
(* ENABLED. The kernel derives the same value from its enabled events, and *)
(* the conformance check compares the two in every state.                  *)
(***************************************************************************)
EXTENDS Migration

OwesContext(r) == mds[r].contexts # <<>> /\ Runs(r)
OwesMessage(r, p) ==
    \/ Stale(r, p) /\ Alive
    \/ /\ net[p][r] # <<>> /\ Idle(r)
       /\ Head(net[p][r]).epoch <= mds[r].map.epoch
       /\ Head(net[p][r]).sender <= mds[r].map.incarnation[p]
       /\ Head(net[p][r]).receiver <= mds[r].incarnation
       /\ Head(net[p][r]).type = "MMDSCacheRejoin" => ~AwaitsReversal(mds[r])
OwesJournal(r) == mds[r].journal # <<>> /\ Idle(r)
OwesMap(r) ==
    \E k \in DOMAIN maps[r] : Idle(r) \/ (Alive /\ ~Runs(r) /\ maps[r][k].incarnation[r] > mds[r].incarnation)
OwesFlush(r) == mds[r].flushes # {} /\ Idle(r)
OwesRequest(r) ==
    /\ Idle(r)
    /\ \/ mds[r].clientPins # {} \/ mds[r].uncommitted # {}
       \/ \E d \in DOMAIN Scatters(mds[r]) : Unanswered(mds[r], d) # {}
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
          \/ "RespawnReadonly" \in Repairs /\ m.readonly /\ \E d \in Held(m) : m.cache[d].auth

(* Whether rank r can handle a client's reconnect or its timeout, or find  *)
(* that a client is gone or blacklisted.                                   *)
OwesReconnect(r) ==
    /\ Idle(r) /\ State(mds[r]) \in AtLeastReconnect
    /\ \E c \in Clients :
           \/ calls[c][r].up # <<>> /\ Head(calls[c][r].up).type \in {"ClientReconnect", "Silence"}
           \/ clients[c].gone /\ MayTick(mds[r], c)
           \/ IsBlacklisted(clients[c]) /\ MayApplyBlacklist(mds[r], c)

OwesClient(r) ==
    \E c \in Clients :
        /\ Idle(r) /\ State(mds[r]) \in SessionStates(r, c)
        /\ \/ calls[c][r].up # <<>>
           \/ Lapses(r, c) /\ MayFindIdle(mds[r], c)
           \/ ServesClients(r) /\ StaysAway(r, c) /\ MayKill(mds[r], c)

(* Whether client k leaves a message unread, as in Awaits of module        *)
(* Clients.                                                                *)
LOCAL LeavesUnread(k, message) ==
    /\ AwaitInstance /\ ~k.gone /\ message.type = "CapExport"
    /\ message.peer.capId # 0
    /\ message.peer.instance > OptionalField(k.instances, message.peer.rank, 1)

(* Whether client c can read a message, or has a session with a stopped    *)
(* rank. The client handles that, or the messenger drops the message if    *)
(* the client is gone.                                                     *)
OwesCall(c) ==
    /\ Alive
    /\ \E r \in Ranks :
           IF calls[c][r].down # <<>> THEN ~LeavesUnread(clients[c], Head(calls[c][r].down))
           ELSE monitor.map.state[r] = "stopped" /\ r \in DOMAIN clients[c].sessions

OwesPublishing ==
    /\ Alive
    /\ \/ \E r \in Ranks : MayStop(r) \/ MayGoOn(r)
       \/ \E r \in Ranks : Member(r) /\ mds[r].halted /\ ~Unbooted(r)
       \/ budget.standbys > 0 /\ \E r \in Ranks : monitor.map.state[r] = "failed" /\ mds[r].halted /\ ~Unbooted(r)
       \/ \E r \in Ranks :
              monitor.map.state[r] \in Serving /\ Ranks \ ({r} \cup monitor.map.targets[r]) # {}

(* Whether rank r is marked as failed and has yet to halt. *)
OwesHalt(r) == monitor.map.state[r] = "failed" /\ Runs(r)

Owes ==
    \/ \E r \in Ranks, p \in Ranks : OwesMessage(r, p)
    \/ \E c \in Clients : OwesCall(c)
    \/ \E r \in Ranks :
          \/ OwesContext(r) \/ OwesJournal(r) \/ OwesMap(r) \/ OwesFlush(r)
          \/ OwesRequest(r) \/ OwesTick(r) \/ OwesShutdown(r) \/ OwesHalt(r)
          \/ OwesClient(r) \/ OwesReconnect(r)
    \/ OwesPublishing
=============================================================================
