------------------------------ MODULE Failure -------------------------------
(***************************************************************************)
(* A rank fails, and a standby takes its place. A failure is two steps in  *)
(* either order: the instance halts, and the monitor marks the rank as     *)
(* failed. Between them other ranks send messages to a dead instance, or a *)
(* rank that is marked as failed runs on. The first of the two is an       *)
(* environment action; the second is fair.                                 *)
(***************************************************************************)
EXTENDS Monitor, Journal

(***************************************************************************)
(* PublishFailed(r)      WHO: monitor      CEPH: MDSMonitor                *)
(* The monitor has missed the rank's beacons for too long and marks it as  *)
(* failed. While the rank runs, this is a false suspicion, which a budget  *)
(* bounds; after a halt it is fair. The rank itself does not see this map: *)
(* it will halt. An instance that has not booted is never marked, since    *)
(* that would equal a failure in replay.                                   *)
(***************************************************************************)
PublishFailed(r) ==
    /\ Member(r) /\ ~Unbooted(r)
    /\ IF mds[r].halted THEN UNCHANGED budget ELSE Spend("failures")
    /\ Alive
    /\ PublishTo({q \in Ranks \ {r} : Member(q)}, [monitor.map EXCEPT !.state[r] = "failed"])
    /\ UNCHANGED <<mds, net, clients, calls>>

(***************************************************************************)
(* PublishReplay(r)      WHO: monitor      CEPH: MDSMonitor                *)
(* A standby takes the place of a failed rank, once the failed instance    *)
(* has halted. This models fencing: were the old instance to run on, its   *)
(* steps would commute with those of the new one, since whoever still      *)
(* talks to it has not seen this map; and its journal is cut off before    *)
(* the new one replays it.                                                 *)
(***************************************************************************)
PublishReplay(r) ==
    /\ Spend("standbys")
    /\ monitor.map.state[r] = "failed"
    /\ mds[r].halted
    /\ Alive
    /\ PublishTo({q \in Ranks : Member(q)} \cup {r},
                 [monitor.map EXCEPT !.state[r] = "replay", !.incarnation[r] = @ + 1])
    /\ UNCHANGED <<mds, net, clients, calls>>

(***************************************************************************)
(* Halt(r)      WHO: any rank                                              *)
(* The instance dies between two steps. Messages in flight to it are lost, *)
(* but not those that it has sent.                                         *)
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
       /\ UNCHANGED <<monitor, clients>>

(***************************************************************************)
(* SurviveJournal(r)      WHO: the journal of a rank that has halted       *)
(* The first unacknowledged entry turns out to be durable.                 *)
(***************************************************************************)
SurviveJournal(r) ==
    LET m == mds[r]
    IN /\ m.halted
       /\ m.journal # <<>>
       /\ Alive
       /\ mds' = [mds EXCEPT ![r] = [Replay(m, Head(m.journal)) EXCEPT !.journal = Tail(@)]]
       /\ UNCHANGED <<net, maps, monitor, clients, calls, budget>>
=============================================================================
