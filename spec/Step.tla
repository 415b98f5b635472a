-------------------------------- MODULE Step --------------------------------
(***************************************************************************)
(* A step in progress at one rank. Handlers pass this record, always       *)
(* called t, from one operator to the next:                                *)
(*   mds      the rank's next state                                        *)
(*   out      its messages to ranks, in order                              *)
(*   calls    its messages to clients, in order                            *)
(*   ask      the state that it requests from the monitor, or ""           *)
(*   died     the name of the assertion that it has failed, or ""          *)
(*   killed   whether a kill point has killed it                           *)
(*   running  whether it is processing its export queue                    *)
(*   trims    whether the end of a migration trims its cache               *)
(*                                                                         *)
(* Check(t, condition, name) models an assertion in Ceph. An assertion     *)
(* failure or a kill ends the step. The operators that send, journal,      *)
(* request, check, wait, wake or pin then do nothing, and any other change *)
(* to `mds` is lost. The messages and journal entries that a killed rank   *)
(* had produced until then remain.                                         *)
(*                                                                         *)
(* So a caller can pass a step on without checking whether it has ended.   *)
(* Then(t, Op) applies Op only if it has not. Use it for code that reads   *)
(* parts of `mds`, such as the fields of an entry, that may be missing     *)
(* after an assertion failure. TLC evaluates arguments lazily, so          *)
(* arguments need no Then.                                                 *)
(***************************************************************************)
EXTENDS State

Begin(m) == [mds |-> m, out |-> <<>>, calls |-> <<>>, ask |-> "", died |-> "", killed |-> FALSE,
             running |-> FALSE, trims |-> FALSE]

LOCAL Over(t) == t.died # "" \/ t.killed

Then(t, Op(_)) == IF Over(t) THEN t ELSE Op(t)

Check(t, condition, name) ==
    IF Over(t) THEN t ELSE IF condition THEN t ELSE [t EXCEPT !.died = name]

(* Requests another state from the monitor, as the rank's beacon does. *)
AskFor(t, state) == Then(t, LAMBDA x : [x EXCEPT !.ask = state])

(* Sets or clears a flag of the dirfrag d. *)
Flag(t, d, flag) == Then(t, LAMBDA x : [x EXCEPT !.mds.cache[d].state = @ \cup {flag}])
Unflag(t, d, flag) == Then(t, LAMBDA x : [x EXCEPT !.mds.cache[d].state = @ \ {flag}])

(* Sets or clears a pin on the inode of d. *)
Pin(t, d, pin) == Then(t, LAMBDA x : [x EXCEPT !.mds.inodes[d] = @ \cup {pin}])
Unpin(t, d, pin) == Then(t, LAMBDA x : [x EXCEPT !.mds.inodes[d] = @ \ {pin}])

---------------------------------------------------------------------------
(* Stamps a message with the map's epoch and the incarnations of its       *)
(* sender and receiver, and sends it.                                      *)
LOCAL Post(t, to, epoch, instance, message) ==
    LET stamped == [message EXCEPT !.epoch = epoch, !.sender = t.mds.incarnation, !.receiver = instance]
    IN Then(t, LAMBDA x : [x EXCEPT !.out = Append(@, [to |-> to, message |-> stamped])])

(* The messages that Reef holds back: rank -> the messages to it, in order *)
(* (waiting_for_bootstrapping_peer).                                       *)
Deferred(m) == OptionalField(m.recovery, "deferred", Empty)

LOCAL WithDeferred(t, deferred) == [t EXCEPT !.mds.recovery = WithOptionalField(@, "deferred", deferred, Empty)]

(* Sends a message, unless the receiver is down                            *)
(* (MDSRank::send_message_mds). Reef holds the message back if the         *)
(* receiver is starting or replaying.                                      *)
Send(t, to, message) ==
    LET map == t.mds.map
        deferred == Deferred(t.mds)
    IN Then(t, LAMBDA x :
            IF ~UpIn(map, to) THEN x
            ELSE IF Reef /\ map.state[to] \notin AtLeastResolve
            THEN WithDeferred(x, Put(deferred, to, Append(OptionalField(deferred, to, <<>>), message)))
            ELSE Post(x, to, map.epoch, map.incarnation[to], message))

(* Sends the messages that were held back for ranks that have reached      *)
(* resolve or are active, to whichever incarnation holds the rank by now.  *)
SendDeferred(t) ==
    LET deferred == Deferred(t.mds)
        ready == {q \in DOMAIN deferred : t.mds.map.state[q] \in AtLeastResolve}
        all(x, q) == LET send(y, message) == Send(y, q, message) IN FoldSeq(send, x, deferred[q])
    IN IF ~Reef THEN t ELSE Then(t, LAMBDA x : FoldRanks(all, WithDeferred(x, Drop(deferred, ready)), ready))

(* Sends a message, unless the cluster is degraded and the receiver is not *)
(* serving.                                                                *)
Tell(t, to, message) == IF Serves(t.mds, to) THEN Send(t, to, message) ELSE t

SendAll(t, ranks, message) ==
    LET send(x, q) == Send(x, q, message) IN FoldRanks(send, t, ranks)

(* Replies on the connection of the request, and so to the incarnation     *)
(* that asked. Unlike Send, it neither sends the map first nor checks that *)
(* the receiver is up.                                                     *)
Reply(t, to, instance, message) == Post(t, to, 0, instance, message)

---------------------------------------------------------------------------
(* Appends contexts to the queue of contexts that are ready to run. *)

Queue(t, contexts) == Then(t, LAMBDA x : [x EXCEPT !.mds.contexts = @ \o contexts])

(* Makes a context wait until an event of the kind `on` has occurred at    *)
(* each of `dirs`.                                                         *)
WaitFor(t, on, dirs, context) ==
    Then(t, LAMBDA x :
        [x EXCEPT !.mds.waiting = Append(@, [on |-> on, dirs |-> dirs, context |-> context])])

Waits(m, on, d) == \E i \in DOMAIN m.waiting : m.waiting[i].on = on /\ d \in m.waiting[i].dirs

(* Removes the dirfrags Met(w) from each waiter w, and queues the context  *)
(* of each waiter that has no dirfrag left.                                *)
LOCAL Signal(t, Met(_)) ==
    LET struck(w) == [w EXCEPT !.dirs = @ \ Met(w)]
        after == TLCEval([i \in DOMAIN t.mds.waiting |-> struck(t.mds.waiting[i])])
        ready == SelectSeq(after, LAMBDA w : w.dirs = {})
        rest == SelectSeq(after, LAMBDA w : w.dirs # {})
    IN Then(t, LAMBDA x :
            [x EXCEPT !.mds.waiting = rest,
                      !.mds.contexts = @ \o TLCEval([i \in DOMAIN ready |-> ready[i].context])])

(* Signals the event `on` at d. *)
Wake(t, on, d) == Signal(t, LAMBDA w : IF w.on = on THEN {d} ELSE {})

(* Signals the event `on` at every dirfrag. *)
WakeAll(t, on) == Signal(t, LAMBDA w : IF w.on = on THEN w.dirs ELSE {})

(* The dirfrag in which Ceph stores a waiter. For a dentry, an inode or a  *)
(* lock it is the parent of d.                                             *)
Site(on, d) == IF on \in {"Dentry", "Dir", "Lock", "Scatter"} THEN Parent[d] ELSE d

(* Makes the waiters in d wait for d to unfreeze instead                   *)
(* (CDir::take_waiting during an import).                                  *)
DeferToUnfreeze(t, d) ==
    LET moved(w) == IF w.on \in {"Dentry", "SingleAuth"} /\ \E x \in w.dirs : Site(w.on, x) = d
                    THEN [w EXCEPT !.on = "Unfreeze", !.dirs = {d}] ELSE w
    IN Then(t, LAMBDA x : [x EXCEPT !.mds.waiting = TLCEval([i \in DOMAIN @ |-> moved(@[i])])])

(* Wakes all waiters on d and on the inodes in it (CDir::take_waiting with *)
(* all flags).                                                             *)
TakeWaiting(t, d) ==
    Signal(t, LAMBDA w : IF w.on \in {"Map", "Active", "Connection"} THEN {} ELSE {x \in w.dirs : Site(w.on, x) = d})

---------------------------------------------------------------------------
(* Whether the journal is closed, because the stopping rank has requested  *)
(* the state stopped (MDLog::cap).                                         *)
IsCapped(m) == m.askedToStop /\ State(m) = "stopping"

(* Submits a journal entry or a sync of the journal. It becomes durable in *)
(* a later step.                                                           *)
Submit(t, entry) ==
    Then(Check(t, ~IsCapped(t.mds), "SubmitEntryCapped"),
         LAMBDA x : [x EXCEPT !.mds.journal = Append(@, entry)])
=============================================================================
