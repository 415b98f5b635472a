---- MODULE Wire ----
EXTENDS Naturals, Sequences, Letters
VARIABLE wire
Send == wire' = Append(wire, IF Len(wire) % 2 = 0 THEN Question(Len(wire) \div 2) ELSE Answer)
Spec == wire = <<>> /\ [][Send]_wire
Short == Len(wire) <= 3
====
