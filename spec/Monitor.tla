------------------------------ MODULE Monitor -------------------------------
(***************************************************************************)
(* The monitor publishes maps, which say which ranks are active, stopping  *)
(* or recovering, and to which ranks each may export. Failures and         *)
(* standbys are in module Failure.                                         *)
(***************************************************************************)
EXTENDS Network, Repairing

(* Whether rank r is up in the monitor's map. *)
Member(r) == monitor.map.state[r] \notin {"stopped", "failed"}

(* Publishes the map to `ranks` under the next epoch. Discards the state   *)
(* request of each rank whose state changes; of each failed rank, whose    *)
(* old incarnation may still make requests; and of each halted rank, which *)
(* cannot repeat its request.                                              *)
PublishTo(ranks, map) ==
    LET next == [map EXCEPT !.epoch = @ + 1]
        over == {r \in Ranks : \/ map.state[r] # monitor.map.state[r] \/ map.state[r] = "failed"
                               \/ mds[r].halted /\ ~Unbooted(r)}
    IN /\ monitor' = [map |-> next, asked |-> Drop(monitor.asked, over)]
       /\ maps' = TLCEval([r \in Ranks |-> IF r \in ranks THEN Append(maps[r], next) ELSE maps[r]])

(* Whether the monitor hears rank r request this state. A rank repeats its *)
(* request in every beacon, with the epoch of its map, and the monitor     *)
(* ignores a beacon with an old epoch (MDSMonitor::preprocess_beacon). So  *)
(* a request may be granted arbitrarily late, but only after the rank has  *)
(* seen the newest map. MayStop and MayGoOn say which requests are         *)
(* granted.                                                                *)
LOCAL Wants(r, state) == r \in DOMAIN monitor.asked /\ monitor.asked[r] = state /\ ~Behind(r)

MayStop(r) == Wants(r, "stopped") /\ monitor.map.state[r] \in {"stopping", "rejoin"}

MayGoOn(r) ==
    LET state == monitor.map.state[r]
    IN CASE Wants(r, "resolve") -> state = "replay"
         [] Wants(r, "reconnect") -> state \in {"replay", "resolve"}    \* a lone rank has nothing to resolve
         [] Wants(r, "rejoin") -> state = "reconnect"
         [] Wants(r, "active") -> \/ state = "rejoin"
                                  \/ state = "starting" /\ (HoldStarting => ~IsDegraded(monitor.map))
         [] OTHER -> FALSE

LOCAL Publish(map) == PublishTo({r \in Ranks : Member(r)}, map)

(***************************************************************************)
(* PublishStopping(r)      WHO: monitor      CEPH: MDSMonitor              *)
(* max_mds has been lowered, and the monitor stops the highest rank. It    *)
(* stops one rank at a time, and none while a rank is failed or            *)
(* recovering.                                                             *)
(***************************************************************************)
PublishStopping(r) ==
    LET map == monitor.map
    IN /\ Spend("stops")
       /\ r # RootRank
       /\ map.state[r] = "active"
       /\ \A q \in Ranks \ {r} : map.state[q] = "stopped" \/ (q < r /\ map.state[q] = "active")
       /\ Alive
       /\ Publish([map EXCEPT !.state[r] = "stopping"])
       /\ UNCHANGED <<mds, net, clients, calls>>

(***************************************************************************)
(* PublishStopped(r)      WHO: monitor      CEPH: MDSMonitor               *)
(* The monitor marks a rank as stopped at the rank's request. The rank is  *)
(* stopping, or was stopping before it failed and recovered. From this map *)
(* on it is not up.                                                        *)
(***************************************************************************)
PublishStopped(r) ==
    /\ MayStop(r)
    /\ Alive
    /\ Publish([monitor.map EXCEPT !.state[r] = "stopped"])
    /\ UNCHANGED <<mds, net, clients, calls, budget>>

(***************************************************************************)
(* PublishStarting(r)      WHO: monitor      CEPH: MDSMonitor              *)
(* max_mds has been raised again, and a new incarnation takes over a       *)
(* stopped rank. No rank may be starting, stopping, failed or recovering.  *)
(***************************************************************************)
PublishStarting(r) ==
    LET map == monitor.map
    IN /\ Spend("restarts")
       /\ map.state[r] = "stopped"
       /\ \A q \in Ranks : map.state[q] \in {"active", "stopped"}
       /\ When(mds[r].halted \/ State(mds[r]) = "stopped") /\ ~Unbooted(r)
       /\ Alive
       /\ PublishTo({q \in Ranks : Member(q)} \cup {r},
                    [map EXCEPT !.state[r] = "starting", !.incarnation[r] = @ + 1])
       /\ UNCHANGED <<mds, net, clients, calls>>

(***************************************************************************)
(* PublishWanted(r)      WHO: monitor      CEPH: MDSMonitor                *)
(* The monitor grants a starting or recovering rank the state that it has  *)
(* requested, once the rank has seen the newest map.                       *)
(***************************************************************************)
PublishWanted(r) ==
    /\ MayGoOn(r)
    /\ Alive
    /\ Publish([monitor.map EXCEPT !.state[r] = monitor.asked[r]])
    /\ UNCHANGED <<mds, net, clients, calls, budget>>

(***************************************************************************)
(* PublishTarget(r, p)      WHO: monitor      CEPH: MDSMonitor             *)
(* Rank r reports periodically that it sends load to p, and the monitor    *)
(* makes p an export target of r.                                          *)
(***************************************************************************)
PublishTarget(r, p) ==
    /\ r # p /\ p \notin monitor.map.targets[r]
    /\ monitor.map.state[r] \in Serving
    /\ Alive
    /\ Publish([monitor.map EXCEPT !.targets[r] = @ \cup {p}])
    /\ UNCHANGED <<mds, net, clients, calls, budget>>

(***************************************************************************)
(* DropTarget(r, p)      WHO: monitor      CEPH: MDSRank::update_targets   *)
(* Rank p ceases to be an export target of r, because r has sent it no     *)
(* load for a while, or because another daemon holds r.                    *)
(***************************************************************************)
DropTarget(r, p) ==
    /\ SpendOptional("lapses")
    /\ p \in monitor.map.targets[r]
    /\ Alive
    /\ Publish([monitor.map EXCEPT !.targets[r] = @ \ {p}])
    /\ UNCHANGED <<mds, net, clients, calls>>

(* PublishEpoch      WHO: monitor                                          *)
(* The monitor publishes a map in which nothing that the model covers has  *)
(* changed.                                                                *)
PublishEpoch ==
    /\ Spend("epochs")
    /\ Alive
    /\ Publish(monitor.map)
    /\ UNCHANGED <<mds, net, clients, calls>>
=============================================================================
