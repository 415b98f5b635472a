---- MODULE Shelves ----
EXTENDS Naturals
VARIABLES shelf, count
Init == shelf \in 1..20000 /\ count = 0
Next == count' = count + <<1, 1, 1>>[count + 1] /\ UNCHANGED shelf
Usual == shelf # 19999
Undefined == Usual \/ <<1>>[2] = 1
====
