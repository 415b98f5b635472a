-------------------------------- MODULE Pool --------------------------------
(* A pool of numbered objects that never blocks.                           *)
EXTENDS Integers, FiniteSets
CONSTANTS Total, Replaces
VARIABLES maxIdle, idle, lent

Objects == 1..Total
alive == idle \cup lent
numIdle == Cardinality(idle)
HasRoom == numIdle < maxIdle
\* A new object gets the lowest free number.
New(used) == CHOOSE o \in Objects \ used : \A p \in Objects \ used : o <= p

Init == maxIdle \in {1, Total} /\ idle = {} /\ lent = {}

\* Lends any idle object, or else a new one. The result is 0 if all are lent.
Borrow(o) ==
  IF lent = Objects THEN o = 0 /\ UNCHANGED <<idle, lent>>
  ELSE /\ o \in IF idle = {} THEN {New(alive)} ELSE idle
       /\ idle' = idle \ {o} /\ lent' = lent \cup {o}

GiveBack(o, result) ==
  IF o \in idle THEN result = "IllegalStateException" /\ UNCHANGED <<idle, lent>>
  ELSE /\ o \in lent /\ result = "ok"
       /\ idle' = (IF HasRoom THEN idle \cup {o} ELSE idle) /\ lent' = lent \ {o}

Invalidate(o) ==
  /\ o \in lent /\ lent' = lent \ {o}
  /\ idle' = IF Replaces /\ HasRoom THEN idle \cup {New(alive \ {o})} ELSE idle

Next == /\ UNCHANGED maxIdle
        /\ \E o \in 0..Total :
             \/ Borrow(o)
             \/ \E result \in {"ok", "IllegalStateException"} : GiveBack(o, result)
             \/ Invalidate(o)
=============================================================================
