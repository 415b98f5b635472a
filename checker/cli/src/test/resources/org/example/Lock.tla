-------------------------------- MODULE Lock --------------------------------
(* Clients that take a lock and give it back; a hasty one takes it though another one has it. *)
EXTENDS Naturals, FiniteSets

CONSTANTS clients, manner, giving

VARIABLES client, holders, last

vars == <<client, holders, last>>

Client == 1..clients

Init ==
    /\ client = [c \in Client |-> "idle"]
    /\ holders = {}
    /\ last = <<>>

Take(c) ==
    /\ c \notin holders
    /\ holders = {} \/ manner = "HASTY"
    /\ client' = [client EXCEPT ![c] = "holding"]
    /\ holders' = holders \cup {c}
    /\ last' = <<[client |-> c, others |-> holders]>>

Give(c) ==
    /\ giving
    /\ c \in holders
    /\ client' = [client EXCEPT ![c] = "idle"]
    /\ holders' = holders \ {c}
    /\ last' = <<>>

Next == \E c \in Client : Take(c) \/ Give(c)

Spec == Init /\ [][Next]_vars

Exclusive == Cardinality(holders) <= 1
=============================================================================
