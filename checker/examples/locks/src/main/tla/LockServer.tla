---- MODULE LockServer ----
EXTENDS Bags, FiniteSets, Naturals, Sequences, TLC
CONSTANTS clients, expiries
VARIABLES owner, phase, left, network

Clients == {"client" \o ToString(i) : i \in 1..clients}

(* The network is a bag. This is a bag of one message. *)
One(from, to, message) == SetToBag({[from |-> from, to |-> to, message |-> message]})

Init ==
    /\ owner = {} /\ phase = [c \in Clients |-> "IDLE"]
    /\ left = expiries /\ network = EmptyBag

Tell(c, before, message, after) ==
    /\ phase[c] = before
    /\ phase' = [phase EXCEPT ![c] = after]
    /\ network' = network (+) One(c, "server", message)
    /\ UNCHANGED <<owner, left>>

ReceiveAsk(c) ==
    /\ One(c, "server", "Ask") \sqsubseteq network /\ owner = {}
    /\ owner' = {c}
    /\ network' = (network (-) One(c, "server", "Ask")) (+) One("server", c, "Grant")
    /\ UNCHANGED <<phase, left>>

ReceiveGrant(c) ==
    /\ One("server", c, "Grant") \sqsubseteq network
    /\ phase' = [phase EXCEPT ![c] = "HOLDING"]
    /\ network' = network (-) One("server", c, "Grant")
    /\ UNCHANGED <<owner, left>>

ReceiveRelease(c) ==
    /\ One(c, "server", "Release") \sqsubseteq network
    /\ owner' = owner \ {c}
    /\ network' = network (-) One(c, "server", "Release")
    /\ UNCHANGED <<phase, left>>

Expire == owner # {} /\ left > 0 /\ owner' = {} /\ left' = left - 1 /\ UNCHANGED <<phase, network>>

Next ==
    \/ Expire
    \/ \E c \in Clients :
        \/ Tell(c, "IDLE", "Ask", "WAITING") \/ Tell(c, "HOLDING", "Release", "IDLE")
        \/ ReceiveAsk(c) \/ ReceiveGrant(c) \/ ReceiveRelease(c)

Spec == Init /\ [][Next]_<<owner, phase, left, network>>

Exclusive == Cardinality({c \in Clients : phase[c] = "HOLDING"}) <= 1
====
