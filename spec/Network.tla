------------------------------ MODULE Network -------------------------------
(***************************************************************************)
(* How a step of one rank becomes a step of the cluster: channels, the     *)
(* queue of contexts, and which rank may act when.                         *)
(*                                                                         *)
(* A rank handles a message and all queued contexts under one lock, so     *)
(* after a message it runs the whole queue before it does anything else.   *)
(* Contexts that another kind of step has queued may wait for one more     *)
(* message; once begun, the queue is run to its end.                       *)
(*                                                                         *)
(* TLC tries every action in every state. So the first guard of each       *)
(* action is the cheap one that rules out most states, such as an empty    *)
(* channel or budget.                                                      *)
(***************************************************************************)
EXTENDS Step

(* No rank and no client has failed an assertion; if one has, the model    *)
(* ends.                                                                   *)
Alive == /\ \A r \in Ranks : mds[r].assertion = ""
         /\ \A c \in Clients : \A r \in DOMAIN clients[c].sessions :
                clients[c].sessions[r] \in {"opening", "open"}
Runs(r) == Alive /\ ~mds[r].halted /\ State(mds[r]) # "stopped"
Idle(r) == Runs(r) /\ ~mds[r].draining

(* The rank is idle, and active or stopping. *)
ServesClients(r) == Idle(r) /\ State(mds[r]) \in Serving

LOCAL Deliver(n, from, out) ==
    LET send(x, o) == [x EXCEPT ![from][o.to] = Append(@, o.message)] IN FoldSeq(send, n, out)

(* Messages in flight to r are lost. *)
LoseMail(n, r) == [p \in Ranks |-> [n[p] EXCEPT ![r] = <<>>]]

(* When a new instance of a rank asks its clients to reconnect, the        *)
(* connections to the old one close, and client messages in flight on them *)
(* are lost.                                                               *)
LOCAL Say(k, r, said) ==
    LET say(x, o) ==
            [x EXCEPT ![o.client][r].down = Append(@, o.message),
                      ![o.client][r].up = IF o.message.type = "Reconnect" THEN <<>> ELSE @]
    IN FoldSeq(say, k, said)

(* Client messages in flight to r are lost. *)
LoseCalls(k, r) == [c \in Clients |-> [k[c] EXCEPT ![r].up = <<>>]]

HasCap(k, d, r) == d \in DOMAIN k.caps /\ r \in DOMAIN k.caps[d]

(* Updates the variables after step t of rank r. n, before and k are the   *)
(* channels, the map queues and the client connections without what the    *)
(* step has consumed.                                                      *)
LOCAL ApplyAll(r, t, n, before, k) ==
    /\ mds' = [mds EXCEPT ![r] = IF t.died # "" THEN [@ EXCEPT !.assertion = t.died]
                                 ELSE IF t.killed THEN Halted(t.mds) ELSE t.mds]
    /\ net' = IF t.died # "" THEN n
              ELSE IF t.killed THEN LoseMail(Deliver(n, r, t.out), r) ELSE Deliver(n, r, t.out)
    /\ maps' = IF t.killed THEN [before EXCEPT ![r] = <<>>] ELSE before
    /\ monitor' = IF t.died # "" \/ t.ask = "" THEN monitor
                  ELSE [monitor EXCEPT !.asked = Put(@, r, t.ask)]
    /\ calls' = IF t.died # "" THEN k
                ELSE IF t.killed THEN LoseCalls(Say(k, r, t.calls), r) ELSE Say(k, r, t.calls)
    /\ UNCHANGED clients

Apply(r, t, n, before) == ApplyAll(r, t, n, before, calls)

(* The step has consumed a message from a client. *)
ApplyCall(r, t, k) == ApplyAll(r, t, net, maps, k)

(* A step that consumes neither a message nor a context. *)
Act(r, t) == Idle(r) /\ Apply(r, t, net, maps)

(* The monitor's map names a newer instance, which has not booted yet. *)
Unbooted(r) == mds[r].incarnation < monitor.map.incarnation[r]

(***************************************************************************)
(* The next message from p can be handled: it is addressed to this         *)
(* instance, and the map names its sender as the current instance. Since   *)
(* channels are ordered, messages of an earlier instance come first.       *)
(***************************************************************************)
Offered(r, p, type) ==
    /\ net[p][r] # <<>>
    /\ Head(net[p][r]).type = type
    /\ Idle(r)
    /\ IsUp(mds[r], p)
    /\ Head(net[p][r]).epoch <= mds[r].map.epoch
    /\ Head(net[p][r]).sender = mds[r].map.incarnation[p]
    /\ Head(net[p][r]).receiver = mds[r].incarnation

(* Step t, after which the rank runs its queue of contexts first. This is  *)
(* an operator because TLC evaluates an argument once, but a LET in an     *)
(* action at each use.                                                     *)
ThenDrain(t) == [t EXCEPT !.mds.draining = t.mds.contexts # <<>>]

(* TLC labels a step with the innermost definition that is more than an    *)
(* alias, so an action that only calls Receive is written `/\              *)
(* Receive(..)`.                                                           *)
Receive(r, p, type, Handle(_, _, _)) ==
    /\ Offered(r, p, type)
    /\ LET t == Handle(Begin(mds[r]), p, Head(net[p][r]))
       IN Apply(r, ThenDrain(t), [net EXCEPT ![p][r] = Tail(@)], maps)
    /\ UNCHANGED budget

(* Runs the context at the head of the queue. *)
RunContext(r, kind, Handle(_, _)) ==
    /\ mds[r].contexts # <<>>
    /\ Head(mds[r].contexts).kind = kind
    /\ Runs(r)
    /\ LET t == Handle(Begin([mds[r] EXCEPT !.contexts = Tail(@)]), Head(mds[r].contexts))
       IN Apply(r, ThenDrain(t), net, maps)
    /\ UNCHANGED budget

(* Runs the completion of the journal entry at the head, which has become  *)
(* durable.                                                                *)
Complete(r, kinds, Handle(_, _)) ==
    /\ mds[r].journal # <<>>
    /\ Head(mds[r].journal).kind \in kinds
    /\ Act(r, Handle(Begin([mds[r] EXCEPT !.journal = Tail(@)]), Head(mds[r].journal)))
    /\ UNCHANGED budget

(***************************************************************************)
(* DropStale(r, p)      WHO: receiver      CEPH: MDSRank::is_stale_message *)
(* The receiver drops a message whose sender is down or replaced in its    *)
(* map, or which is addressed to an earlier instance, or which arrives     *)
(* after it has stopped. Messages to a halted rank or to an instance that  *)
(* has yet to boot stay in the channel. So do messages of an instance that *)
(* the receiver's map does not name yet.                                   *)
(***************************************************************************)
Stale(r, p) ==
    LET m == mds[r]
        head == Head(net[p][r])
        known == m.map.incarnation[p]
        over == head.sender < known \/ (head.sender = known /\ ~IsUp(m, p))
    IN /\ net[p][r] # <<>> /\ ~m.halted
       /\ IF State(m) = "stopped" THEN head.receiver <= m.incarnation ELSE ~m.draining /\ (over \/ head.receiver # m.incarnation)

DropStale(r, p) ==
    /\ When(Stale(r, p))
    /\ Alive
    /\ net' = [net EXCEPT ![p][r] = Tail(@)]
    /\ UNCHANGED <<mds, maps, monitor, clients, calls, budget>>

Spend(what) == budget[what] > 0 /\ budget' = [budget EXCEPT ![what] = @ - 1]

(* The same for a budget that is an optional field. *)
SpendOptional(what) ==
    what \in DOMAIN budget /\ budget' = WithOptionalField(budget, what, budget[what] - 1, 0)
=============================================================================
