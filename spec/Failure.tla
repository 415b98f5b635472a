------------------------------ MODULE Failure -------------------------------
(***************************************************************************)
(* A rank fails, and a standby takes its place. A failure is two steps, in *)
(* either order: the incarnation halts, and the monitor marks the rank as  *)
(* failed. Between the two, other ranks send messages to a dead            *)
(* incarnation, or a rank that is marked as failed keeps running. The      *)
(* first step is an environment action; the second is weakly fair.         *)
(***************************************************************************)
EXTENDS Monitor, Journal

(***************************************************************************)
(* PublishFailed(r)      WHO: monitor      CEPH: MDSMonitor                *)
(* The monitor has missed the rank's beacons for too long and marks it as  *)
(* failed. If the rank still runs, this is a false suspicion, which a      *)
(* budget bounds; after a halt the action is weakly fair. The rank itself  *)
(* never sees this map, because it halts. An incarnation that has not      *)
(* booted is never marked, since that would equal a failure in replay.     *)
(***************************************************************************)
PublishFailed(r) ==
    /\ Member(r) /\ ~Unbooted(r)
    /\ IF mds[r].halted THEN UNCHANGED budget ELSE Spend("failures")
    /\ Alive
    /\ PublishTo({q \in Ranks \ {r} : Member(q)}, [monitor.map EXCEPT !.state[r] = "failed"])
    /\ UNCHANGED <<mds, net, clients, calls>>

(***************************************************************************)
(* PublishReplay(r)      WHO: monitor      CEPH: MDSMonitor                *)
(* A standby replaces a failed rank, but only after the failed incarnation *)
(* has halted. This models fencing and loses no behaviour: if the old      *)
(* incarnation kept running, its steps would commute with those of its     *)
(* successor, since any rank that still talks to it has not seen this map, *)
(* and its journal is cut off before the successor replays it.             *)
(***************************************************************************)
PublishReplay(r) ==
    /\ Spend("standbys")
    /\ monitor.map.state[r] = "failed"
    /\ mds[r].halted /\ ~Unbooted(r)
    /\ Alive
    /\ PublishTo({q \in Ranks : Member(q)} \cup {r},
                 [monitor.map EXCEPT !.state[r] = "replay", !.incarnation[r] = @ + 1])
    /\ UNCHANGED <<mds, net, clients, calls>>

(***************************************************************************)
(* Halt(r)      WHO: any rank                                              *)
(* The incarnation dies between two steps. Messages in flight to it are    *)
(* lost; messages that it has sent are not.                                *)
(***************************************************************************)
Halt(r) ==
    LET m == mds[r]
    IN /\ ~m.halted /\ State(m) # "stopped"
       /\ monitor.map.state[r] # "stopped"
       /\ IF Member(r) THEN Spend("failures") ELSE UNCHANGED budget
       /\ Alive
       /\ mds' = [mds EXCEPT ![r] = Halted(m)]
       /\ net' = LoseMail(net, r)
       /\ maps' = [maps EXCEPT ![r] = <<>>]
       /\ calls' = LoseCalls(calls, r)
       /\ monitor' = LoseBeacon(monitor, r)
       /\ UNCHANGED clients

(***************************************************************************)
(* SurviveJournal(r)      WHO: the journal of a rank that has halted       *)
(* The oldest entry that was submitted but not confirmed before the halt   *)
(* turns out to be durable.                                                *)
(***************************************************************************)
SurviveJournal(r) ==
    LET m == mds[r]
    IN /\ m.halted
       /\ m.journal # <<>>
       /\ Alive
       /\ mds' = [mds EXCEPT ![r] = [Replay(m, Head(m.journal)) EXCEPT !.journal = Tail(@)]]
       /\ UNCHANGED <<net, maps, monitor, clients, calls, budget>>
=============================================================================
