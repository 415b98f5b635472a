------------------------------ MODULE Network -------------------------------
(***************************************************************************)
(* Turns a step of one rank into a step of the whole system. This module   *)
(* defines the channels, the context queue, and when a rank may act.       *)
(*                                                                         *)
(* A rank handles a message and all queued contexts under one lock, so     *)
(* after a message it runs the whole queue before it does anything else.   *)
(* Contexts that another kind of step has queued may wait for one more     *)
(* message; once begun, the queue runs to its end.                         *)
(*                                                                         *)
(* TLC tries every action in every state. So each action begins with a     *)
(* cheap guard that rules out most states, such as an empty channel or an  *)
(* exhausted budget.                                                       *)
(***************************************************************************)
EXTENDS Step

(* Whether no rank and no client has failed an assertion. After an         *)
(* assertion failure no action is enabled.                                 *)
Alive == /\ \A r \in Ranks : mds[r].assertion = ""
         /\ \A c \in Clients : \A r \in DOMAIN clients[c].sessions :
                clients[c].sessions[r] \in {"opening", "open"}
Runs(r) == Alive /\ ~mds[r].halted /\ State(mds[r]) # "stopped"
Idle(r) == Runs(r) /\ ~mds[r].draining

(* Whether rank r is active or stopping, and not running its context       *)
(* queue.                                                                  *)
ServesClients(r) == Idle(r) /\ State(mds[r]) \in Serving

LOCAL Deliver(n, from, out) ==
    LET send(x, o) == [x EXCEPT ![from][o.to] = Append(@, o.message)] IN FoldSeq(send, n, out)

(* The channels n without the messages in flight to r. *)
LoseMail(n, r) == TLCEval([p \in Ranks |-> [n[p] EXCEPT ![r] = <<>>]])

(* Appends the messages `said` of rank r to the client connections k. When *)
(* a new incarnation asks a client to reconnect, the connection to its     *)
(* predecessor closes, and the client's messages in flight on it are lost. *)
LOCAL Say(k, r, said) ==
    LET say(x, o) ==
            [x EXCEPT ![o.client][r].down = Append(@, o.message),
                      ![o.client][r].up = IF o.message.type = "Reconnect" THEN <<>> ELSE @]
    IN FoldSeq(say, k, said)

(* The client connections k without the messages in flight to r. *)
LoseCalls(k, r) == TLCEval([c \in Clients |-> [k[c] EXCEPT ![r].up = <<>>]])

HasCap(k, d, r) == d \in DOMAIN k.caps /\ r \in DOMAIN k.caps[d]

(* Whether rank r runs, and has yet to see the monitor's newest map.       *)
Behind(r) == ~mds[r].halted /\ State(mds[r]) # "stopped" /\ mds[r].map.epoch < monitor.map.epoch

(* The monitor's state `now` after rank r has halted. The rank's last      *)
(* beacon may still arrive, but counts only if it names the newest map.    *)
LoseBeacon(now, r) == IF Behind(r) THEN [now EXCEPT !.asked = Drop(@, {r})] ELSE now

(* Updates the variables after step t of rank r. n, `before` and k are the *)
(* channels, the map queues and the client connections, without the input  *)
(* that the step has consumed.                                             *)
LOCAL ApplyAll(r, t, n, before, k) ==
    /\ mds' = [mds EXCEPT ![r] = IF t.died # "" THEN [@ EXCEPT !.assertion = t.died]
                                 ELSE IF t.killed THEN Halted(t.mds) ELSE t.mds]
    /\ net' = IF t.died # "" THEN n
              ELSE IF t.killed THEN LoseMail(Deliver(n, r, t.out), r) ELSE Deliver(n, r, t.out)
    /\ maps' = IF t.killed THEN [before EXCEPT ![r] = <<>>] ELSE before
    /\ monitor' = LET asked == IF t.ask = "" THEN monitor ELSE [monitor EXCEPT !.asked = Put(@, r, t.ask)]
                  IN IF t.died # "" THEN monitor ELSE IF t.killed THEN LoseBeacon(asked, r) ELSE asked
    /\ calls' = IF t.died # "" THEN k
                ELSE IF t.killed THEN LoseCalls(Say(k, r, t.calls), r) ELSE Say(k, r, t.calls)
    /\ UNCHANGED clients

Apply(r, t, n, before) == ApplyAll(r, t, n, before, calls)

(* Applies a step that has consumed a client's message. *)
ApplyCall(r, t, k) == ApplyAll(r, t, net, maps, k)

(* Applies a step that consumes neither a message nor a context. *)
Act(r, t) == Idle(r) /\ Apply(r, t, net, maps)

(* Whether the monitor's map names a newer incarnation of r, which has not *)
(* booted yet.                                                             *)
Unbooted(r) == mds[r].incarnation < monitor.map.incarnation[r]

(***************************************************************************)
(* Whether r can handle the next message from p: the message is addressed  *)
(* to this incarnation, and r's map names its sender as the current        *)
(* incarnation of p. Since channels are FIFO, the messages of an earlier   *)
(* incarnation come first.                                                 *)
(***************************************************************************)
Offered(r, p, type) ==
    /\ net[p][r] # <<>>
    /\ Head(net[p][r]).type = type
    /\ Idle(r)
    /\ IsUp(mds[r], p)
    /\ Head(net[p][r]).epoch <= mds[r].map.epoch
    /\ Head(net[p][r]).sender = mds[r].map.incarnation[p]
    /\ Head(net[p][r]).receiver = mds[r].incarnation

(* Step t, after which the rank must run its context queue before anything *)
(* else. This is an operator because TLC evaluates an argument once, but a *)
(* LET in an action at each use.                                           *)
ThenDrain(t) == [t EXCEPT !.mds.draining = t.mds.contexts # <<>>]

(* Rank r handles the next message from p, if it has this type. TLC labels *)
(* a step with the innermost definition that is more than an alias, so an  *)
(* action that only calls Receive puts `/\` before the call.               *)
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

(* Rank r runs the completion handler of its oldest journal entry, which   *)
(* becomes durable, or of its oldest sync. A sync waits for all earlier    *)
(* entries. An entry need not wait for an earlier sync, because            *)
(* MDLog::wait_for_safe queues the sync's completion a second time.        *)
Complete(r, kinds, Handle(_, _)) ==
    /\ mds[r].journal # <<>>
    /\ LET journal == mds[r].journal
           passed(k) == k < Len(journal) /\ journal[k].kind \in {"ExportGo"} \ kinds
           i == CHOOSE k \in DOMAIN journal : ~passed(k) /\ \A j \in 1..(k - 1) : passed(j)
           rest == SubSeq(journal, 1, i - 1) \o SubSeq(journal, i + 1, Len(journal))
       IN /\ journal[i].kind \in kinds
          /\ Act(r, Handle(Begin([mds[r] EXCEPT !.journal = rest]), journal[i]))
    /\ UNCHANGED budget

(***************************************************************************)
(* DropStale(r, p)      WHO: receiver      CEPH: MDSRank::is_stale_message *)
(* The receiver drops a message if the sender is down or replaced in its   *)
(* map, if the message is addressed to an earlier incarnation, or if the   *)
(* receiver has stopped. A message stays in the channel if its receiver    *)
(* has halted or has yet to boot, or if the receiver's map does not name   *)
(* the sending incarnation yet.                                            *)
(***************************************************************************)
Stale(r, p) ==
    LET m == mds[r]
        head == Head(net[p][r])
        known == m.map.incarnation[p]
        over == head.sender < known \/ (head.sender = known /\ ~IsUp(m, p))
    IN /\ net[p][r] # <<>> /\ ~m.halted
       /\ head.receiver <= m.incarnation
       /\ State(m) = "stopped" \/ (~m.draining /\ (over \/ head.receiver < m.incarnation))

DropStale(r, p) ==
    /\ When(Stale(r, p))
    /\ Alive
    /\ net' = [net EXCEPT ![p][r] = Tail(@)]
    /\ UNCHANGED <<mds, maps, monitor, clients, calls, budget>>

Spend(what) == budget[what] > 0 /\ budget' = [budget EXCEPT ![what] = @ - 1]

(* Spends one unit of a budget that is stored in an optional field. *)
SpendOptional(what) ==
    what \in DOMAIN budget /\ budget' = WithOptionalField(budget, what, budget[what] - 1, 0)
=============================================================================
