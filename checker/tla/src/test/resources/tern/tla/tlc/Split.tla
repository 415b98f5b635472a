-------------------------------- MODULE Split --------------------------------
(* Actions that TLC splits more finely than Tern does. *)
EXTENDS Integers

VARIABLE x

Reset == x' = 0
Walk(n) ==
    \/ x + n < 4 /\ x' = x + n
    \/ x - n >= 0 /\ x' = x - n
Either(n) == Walk(n) \/ Reset
Jump(n) == \E m \in 1..n : Walk(m)
Climb == Walk(1)

Init == x = 0
Next ==
    \/ \E n \in 1..2 : Either(n)
    \/ \E n \in 2..3 : Walk(n)
    \/ \E n \in 0..2 : Jump(n)
    \/ Climb
    \/ Reset
    \/ \E y \in {x} : x' = y
=============================================================================
