----------------------------- MODULE LeaseLock ------------------------------
(***************************************************************************)
(* A lock service that grants its lock as a lease of a few ticks, so that  *)
(* a crashed client cannot keep it. It has a deliberate bug: two clients   *)
(* can hold the lock at the same time. Find out how, then fix Held.        *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS clients, lease  \* the number of clients; the length of a lease in ticks

VARIABLES client, owner, left, granted

vars == <<client, owner, left, granted>>

Client == 1..clients
Idle == [asking |-> FALSE, waited |-> 0, left |-> 0]
Min(a, b) == IF a < b THEN a ELSE b
Less(n) == IF n = 0 THEN 0 ELSE n - 1

Init ==
    /\ client = [c \in Client |-> Idle]
    /\ owner = 0
    /\ left = 0
    /\ granted = {}

(* The ticks for which a client assumes that it holds a new grant. *)
Held(c) == lease

Ask(c) ==
    /\ client[c] = Idle
    /\ client' = [client EXCEPT ![c].asking = TRUE]
    /\ UNCHANGED <<owner, left, granted>>

Grant(c) ==
    /\ client[c].asking
    /\ owner = 0
    /\ c \notin granted
    /\ owner' = c
    /\ left' = lease
    /\ granted' = granted \cup {c}
    /\ UNCHANGED client

Receive(c) ==
    /\ c \in granted
    /\ client' = [client EXCEPT ![c] = [asking |-> FALSE, waited |-> 0, left |-> Held(c)]]
    /\ granted' = granted \ {c}
    /\ UNCHANGED <<owner, left>>

(* All clocks advance together. Only messages can be delayed. *)
Tick ==
    /\ client' = [c \in Client |->
           [client[c] EXCEPT !.waited = IF client[c].asking THEN Min(lease, @ + 1) ELSE 0,
                             !.left = Less(@)]]
    /\ left' = Less(left)
    /\ owner' = IF left' = 0 THEN 0 ELSE owner
    /\ UNCHANGED granted

Next ==
    \/ \E c \in Client : Ask(c)
    \/ \E c \in Client : Grant(c)
    \/ \E c \in Client : Receive(c)
    \/ Tick

Spec == Init /\ [][Next]_vars

(* At most one client believes that it holds the lock. *)
Exclusive == \A a, b \in Client : (client[a].left > 0 /\ client[b].left > 0) => a = b
=============================================================================
