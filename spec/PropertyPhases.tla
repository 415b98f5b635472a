--------------------------- MODULE PropertyPhases ---------------------------
(***************************************************************************)
(* Groups of ranks and of migration phases, for the modules that           *)
(* Properties extends. They use LOCAL INSTANCE, so that these names stay   *)
(* free in a user's module that extends the spec. This module declares no  *)
(* variable or constant, so TLC has nothing to substitute.                 *)
(***************************************************************************)

(* The ranks that serve. A recovering rank does not know its subtrees yet. *)
Servers(mds) == {r \in DOMAIN mds : ~mds[r].halted /\ mds[r].map.state[r] \in {"active", "stopping"}}

(* The phases of an export in which its tree is frozen. *)
Late == {"PREPPING", "WARNING", "EXPORTING", "LOGGINGFINISH", "NOTIFYING"}

(* The phases of an import before MExportDirPrep arrives. *)
Bare == {"DISCOVERING", "DISCOVERED"}

(* The phases of an import after it has submitted its EImportStart. *)
Journaled == {"LOGGINGSTART", "ACKING", "FINISHING", "ANNOUNCING"}

(* The roots of the exports, or imports, of m that are in one of `states`. *)
ExportsOf(m, states) == {d \in DOMAIN m.exports : m.exports[d].state \in states}
ImportsOf(m, states) == {d \in DOMAIN m.imports : m.imports[d].state \in states}
=============================================================================
