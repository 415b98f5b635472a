---- MODULE Guarded ----
EXTENDS Integers, Sequences, TLC
VARIABLE n
Up == n >= 0 /\ n' = n + 1 /\ Assert(n < 1, "too high")
Down == n = 0 /\ n' = -1
Pop == n < 0 /\ n' = Head(SubSeq(<<1>>, 1, n))
Spec == n = 0 /\ [][Up \/ Down \/ Pop]_n
====
