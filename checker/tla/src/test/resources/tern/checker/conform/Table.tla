---- MODULE Table ----
(* A graph of the nine states 3 * x + y. The constants have a bit for each start and each step. *)
EXTENDS Naturals
CONSTANTS low, mid, high, begins
VARIABLES x, y
Has(bits, i) == (bits \div 2^i) % 2 = 1
Init == x \in 0..2 /\ y \in 0..2 /\ Has(begins, 3 * x + y)
Move == \E to \in 0..8 : Has(<<low, mid, high>>[x + 1], 9 * y + to) /\ x' = to \div 3 /\ y' = to % 3
Spec == Init /\ [][Move]_<<x, y>>
====
