----------------------------- MODULE OneAttempt -----------------------------
(***************************************************************************)
(* The refinement mapping from Migration to OneMigration, for a model with *)
(* exactly one export. README.md lists the models on which TLC checks it.  *)
(***************************************************************************)
EXTENDS Migration

(* Rank P exports the subtree D to rank Q. *)
TheExport == CHOOSE w \in Tree.exports : TRUE
P == TheExport[1]
D == TheExport[2]
Q == TheExport[3]

Elements(s) == {s[i] : i \in DOMAIN s}
LogOf(r) == OptionalField(mds[r].durable, D, "none")
Submitted(r, kind) == {e \in Elements(mds[r].journal) : e.kind = kind}
PhaseIn(entries) == IF D \in DOMAIN entries THEN entries[D].state ELSE "none"

Exporter ==
    IF budget.exports = MaxExports THEN "idle"
    ELSE IF Submitted(P, "EExport") # {} THEN "LOGGINGFINISH"  \* the entry may survive a halt
    ELSE IF PhaseIn(mds[P].exports) \in {"none", "CANCELLING"} THEN "over"
    ELSE PhaseIn(mds[P].exports)

Importer ==
    IF PhaseIn(mds[Q].imports) = "ANNOUNCING" THEN "owner"  \* it waits only for bystanders
    ELSE IF PhaseIn(mds[Q].imports) \notin {"none", "ABORTING"} THEN PhaseIn(mds[Q].imports)
    ELSE IF LogOf(Q) = "owned" \/ \E e \in Submitted(Q, "EImportFinish") : e.success THEN "owner"
    ELSE IF Submitted(Q, "EImportFinish") # {} THEN "reversed"
    ELSE IF LogOf(Q) = "ambiguous" \/ Submitted(Q, "EImportStart") # {} THEN "unsure"
    ELSE "idle"

NameOf(x) ==
    CASE x.type = "MExportDirDiscover" -> "Discover"
      [] x.type = "MExportDirDiscoverAck" -> IF x.success THEN "DiscoverAck" ELSE "Refusal"
      [] x.type = "MExportDirPrep" -> "Prep"
      [] x.type = "MExportDirPrepAck" -> IF x.success THEN "PrepAck" ELSE "Refusal"
      [] x.type = "MExportDir" -> "Dir"
      [] x.type = "MExportDirAck" -> "Ack"
      [] x.type = "MExportDirFinish" -> IF x.last THEN "LastFinish" ELSE "Finish"
      [] x.type = "MExportDirCancel" -> "Cancel"
      [] OTHER -> ""

One == INSTANCE OneMigration
           WITH ex <- Exporter, im <- Importer, exLog <- LogOf(P), imLog <- LogOf(Q),
                msgs <- {NameOf(x) : x \in Elements(net[P][Q] \o net[Q][P])} \ {""}

OneMigrationProp == One!Init /\ [][UNCHANGED One!vars \/ One!Next]_vars
=============================================================================
