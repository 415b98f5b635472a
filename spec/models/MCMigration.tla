---------------------------- MODULE MCMigration -----------------------------
(***************************************************************************)
(* The root module for TLC. MCMigration.cfg is a small model with every    *)
(* invariant and the refinements; it takes seconds. Run in this directory: *)
(*                                                                         *)
(*   java -DTLA-Library=.. -cp tla2tools.jar tlc2.TLC MCMigration          *)
(*                                                                         *)
(* The other models here only set constants, so TLC explores them but      *)
(* checks no property:                                                     *)
(*                                                                         *)
(*   java -DTLA-Library=.. -cp tla2tools.jar tlc2.TLC \                    *)
(*        -config client.cfg MCMigration                                   *)
(*                                                                         *)
(* To check the properties of such a model, put its constants into a copy  *)
(* of MCMigration.cfg. Module State has the default of every value that a  *)
(* model omits. To enable a repair, name it in Repairs, as in              *)
(* `Repairs = {"MatchCancel"}`; module Repairing lists the repairs.        *)
(*                                                                         *)
(* In VS Code, with the TLA+ extension, set                                *)
(*                                                                         *)
(*   "tlaplus.moduleSearchPaths": [".."]                                   *)
(*                                                                         *)
(* open this file and run "TLA+: Check model with TLC". The command "...   *)
(* using non-default config" offers the other models.                      *)
(***************************************************************************)
EXTENDS Liveness, Refinement

(* A summary of a state: the migrations, the messages in flight, the       *)
(* owners according to the durable journals, and failed assertions. `ALIAS *)
(* Brief` in a .cfg file makes TLC print this instead of the variables; it *)
(* needs TLC 1.8 or later.                                                 *)
Brief ==
    [exports |-> [r \in Ranks |-> [d \in DOMAIN mds[r].exports |-> mds[r].exports[d].state]],
     imports |-> [r \in Ranks |-> [d \in DOMAIN mds[r].imports |-> mds[r].imports[d].state]],
     inFlight |-> [p \in Ranks |-> [q \in Ranks |-> [i \in DOMAIN net[p][q] |-> net[p][q][i].type]]],
     owner |-> OwnerByJournal,
     assertion |-> [r \in Ranks |-> mds[r].assertion]]
=============================================================================
