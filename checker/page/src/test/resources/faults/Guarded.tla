---- MODULE Guarded ----
EXTENDS Naturals, TLC
VARIABLE n
Up == n' = n + 1 /\ Assert(n < 1, "too high")
Spec == n = 0 /\ [][Up]_n
====
