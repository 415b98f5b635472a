----------------------------- MODULE Properties -----------------------------
(***************************************************************************)
(* All invariants and action properties. Each subject has its own module:  *)
(*                                                                         *)
(*   PropertiesOfOwnership    each dirfrag has one owner                   *)
(*   PropertiesOfPhases       a migration's phases, authority and freeze   *)
(*   PropertiesOfQuiescence   nothing is stuck, and the ranks agree        *)
(*   PropertiesOfClients      sessions and caps                            *)
(*   PropertiesOfBookkeeping  the pins, flags and counters of one rank     *)
(*                                                                         *)
(* The comment of each property states its meaning and the harm of a       *)
(* violation. The kernel's class Invariants has the same names and         *)
(* sentences, and a test compares them. Module Guarantees says which      *)
(* properties check a guarantee; the others check bookkeeping.             *)
(***************************************************************************)
EXTENDS PropertiesOfOwnership, PropertiesOfPhases, PropertiesOfQuiescence,
        PropertiesOfClients, PropertiesOfBookkeeping

(* No rank and no client fails an assertion.                               *)
(* Without it: a metadata server crashes in the middle of a migration, or  *)
(* a client crashes and loses its mounts.                                  *)
NoAssertionInv == Alive
=============================================================================
