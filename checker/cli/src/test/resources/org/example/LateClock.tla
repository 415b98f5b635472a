------------------------------ MODULE LateClock -----------------------------
(* A clock that is found at any hour and goes on from there, up to its last one. *)
EXTENDS Naturals

CONSTANTS hours

VARIABLES hour, ticked

vars == <<hour, ticked>>

Init ==
    /\ hour \in 2..hours
    /\ ticked = FALSE

Tick ==
    /\ hour < hours
    /\ hour' = hour + 1
    /\ ticked' = TRUE

Next == Tick

Spec == Init /\ [][Next]_vars

Early == ticked => hour < 4
=============================================================================
