-------------------------------- MODULE Rota --------------------------------
(* Each CHOOSE follows the order in which the parser first meets the      *)
(* strings, which is neither alphabetical nor their order in the set.     *)
EXTENDS Naturals, Sequences
VARIABLES waiting, served

Guest == "walnut"
Starters == {"quince", "almond", Guest}
Fields == DOMAIN [pear |-> 1, damson |-> 2]

Init == waiting = Starters /\ served = <<>>

Serve(name) == waiting' = waiting \ {name} /\ served' = Append(served, name)
Refill == Len(served) = 3 /\ waiting = {} /\ waiting' = Fields \cup {"cherry"} /\ UNCHANGED served

Next == (waiting # {} /\ Serve(CHOOSE name \in waiting : TRUE)) \/ Refill

Hungry == Len(served) < 6
=============================================================================
