---------------------------- MODULE OneMigration ----------------------------
(***************************************************************************)
(* Read this spec first. It is one attempt to migrate one subtree: the     *)
(* phases of the exporter and the importer, their messages and their       *)
(* journals. Either rank may crash, and any message may be lost.           *)
(* Bystanders, caches and clients only delay these steps, and are left     *)
(* out. The phases in upper case are Ceph's. A crashed exporter is "over", *)
(* too. The importer is "unsure" after a crash, and "reversed" once it has *)
(* given the subtree back.                                                 *)
(***************************************************************************)
VARIABLES ex, im,        \* the phases of the exporter and the importer
          exLog, imLog,  \* the status of the subtree in their durable journals
          msgs           \* the messages in flight

logs == <<exLog, imLog>>
vars == <<ex, im, logs, msgs>>

TypeOK ==
    /\ ex \in {"idle", "LOCKING", "DISCOVERING", "FREEZING", "PREPPING", "WARNING", "EXPORTING",
               "LOGGINGFINISH", "NOTIFYING", "over"}
    /\ im \in {"idle", "DISCOVERING", "DISCOVERED", "PREPPING", "PREPPED", "LOGGINGSTART", "ACKING",
               "FINISHING", "owner", "unsure", "reversed"}
    /\ exLog \in {"owned", "none"} /\ imLog \in {"none", "ambiguous", "owned"}
    /\ msgs \subseteq {"Discover", "DiscoverAck", "Prep", "PrepAck", "Dir", "Ack", "Finish",
                       "LastFinish", "Cancel", "Refusal"}

Init == ex = "idle" /\ im = "idle" /\ exLog = "owned" /\ imLog = "none" /\ msgs = {}

(* In a phase of `from`, a rank receives `got`, enters `to`, and sends `sent`. *)
Mail(got, sent) == got \subseteq msgs /\ msgs' \in SUBSET ((msgs \ got) \cup sent)
Ex(from, got, to, sent) == ex \in from /\ ex' = to /\ Mail(got, sent) /\ UNCHANGED im
Im(from, got, to, sent) == im \in from /\ im' = to /\ Mail(got, sent) /\ UNCHANGED ex

(* Most steps change no durable journal. *)
Exporter(from, got, to, sent) == Ex(from, got, to, sent) /\ UNCHANGED logs
Importer(from, got, to, sent) == Im(from, got, to, sent) /\ UNCHANGED logs

Lock         == /\ Exporter({"idle"},                {},              "LOCKING",       {})
Offer        == /\ Exporter({"idle", "LOCKING"},     {},              "DISCOVERING",   {"Discover"})
Accept       == /\ Importer({"idle"},                {"Discover"},    "DISCOVERED",    {"DiscoverAck"})
LookUpPath   == /\ Importer({"idle"},                {"Discover"},    "DISCOVERING",   {})
FindPath     == /\ Importer({"DISCOVERING"},         {},              "DISCOVERED",    {"DiscoverAck"})
Freeze       == /\ Exporter({"DISCOVERING"},         {"DiscoverAck"}, "FREEZING",      {})
SendBounds   == /\ Exporter({"FREEZING"},            {},              "PREPPING",      {"Prep"})
Prepare      == /\ Importer({"DISCOVERED"},          {"Prep"},        "PREPPED",       {"PrepAck"})
LookUpBounds == /\ Importer({"DISCOVERED"},          {"Prep"},        "PREPPING",      {})
FindBounds   == /\ Importer({"PREPPING"},            {},              "PREPPED",       {"PrepAck"})
Warn         == /\ Exporter({"PREPPING"},            {"PrepAck"},     "WARNING",       {})
SendData     == /\ Exporter({"WARNING"},             {},              "EXPORTING",     {"Dir"})
TakeData     == /\ Importer({"PREPPED"},             {"Dir"},         "LOGGINGSTART",  {})
TakeAck      == /\ Exporter({"EXPORTING"},           {"Ack"},         "LOGGINGFINISH", {})
TakeFinish   == /\ Importer({"ACKING"},              {"Finish"},      "FINISHING",     {})
EndExport    == /\ Exporter({"NOTIFYING"},           {},              "over",          {"LastFinish"})
EndImport    == /\ Importer({"ACKING", "FINISHING"}, {"LastFinish"},  "owner",         {})

LogImportStart ==
    /\ imLog' = "ambiguous" /\ UNCHANGED exLog
    /\ \/ Im({"LOGGINGSTART"}, {}, "ACKING", {"Ack"})
       \/ Im({"unsure", "reversed"}, {}, im, {})  \* the entry outlives its import

LogExport ==  \* the subtree changes its owner here
    /\ exLog' = "none" /\ UNCHANGED imLog
    /\ \/ Ex({"LOGGINGFINISH"}, {}, "NOTIFYING", {"Finish"})
       \/ Ex({"LOGGINGFINISH"}, {}, "over", {"LastFinish"})  \* without bystanders

LogImportFinish ==
    /\ imLog = "ambiguous" /\ UNCHANGED exLog
    /\ \/ Im({"owner"}, {}, "owner", {}) /\ imLog' = "owned"
       \/ Im({"reversed"}, {}, "idle", {}) /\ imLog' = "none"

(* A rank gives up after a refusal, a cancel, a timeout or its peer's failure. *)
Cancel      == /\ Exporter({"DISCOVERING", "FREEZING", "PREPPING", "WARNING"}, {}, "over", {"Cancel"})
Decline     == /\ Importer({"idle", "DISCOVERING", "DISCOVERED", "PREPPING", "PREPPED"}, {}, "idle", {"Refusal"})
Reverse     == /\ Importer({"LOGGINGSTART"}, {}, "reversed", {})  \* safe, because it has sent no Ack
FinishAlone == /\ Importer({"FINISHING"}, {}, "owner", {})

(* A crash loses a pending entry, unless its step comes first. An exporter *)
(* that takes the subtree back from a failed importer acts as in a crash.  *)
CrashExporter == /\ Exporter({ex}, {}, "over", {})
CrashImporter ==
    \/ imLog # "owned" /\ Importer({"LOGGINGSTART", "ACKING", "FINISHING", "owner", "reversed"}, {}, "unsure", {})
    \/ imLog = "none" /\ Importer({"unsure", "reversed"}, {}, "idle", {})
Lose == Mail({}, {}) /\ UNCHANGED <<ex, im, logs>>

(* An importer that may have sent its Ack cannot decide alone. It waits    *)
(* until the export is over, and asks whether the exporter kept the tree.  *)
Resolve == ex = "over" /\ Importer({"ACKING", "unsure"}, {}, IF exLog = "owned" THEN "reversed" ELSE "owner", {})

Next ==
    \/ Lock \/ Offer \/ Accept \/ LookUpPath \/ FindPath \/ Freeze \/ SendBounds \/ Prepare
    \/ LookUpBounds \/ FindBounds \/ Warn \/ SendData \/ TakeData \/ LogImportStart \/ TakeAck
    \/ LogExport \/ TakeFinish \/ EndExport \/ EndImport \/ LogImportFinish
    \/ Cancel \/ Decline \/ Reverse \/ FinishAlone \/ CrashExporter \/ CrashImporter \/ Lose \/ Resolve

Spec == Init /\ [][Next]_vars

(* The importer serves the subtree only after the exporter has given it up. *)
SingleOwnerInv == im = "owner" => exLog = "none"

LOCAL H == INSTANCE Handover WITH Ranks <- {1, 2}, Dirs <- {"d"}, journal <- <<[d |-> exLog], [d |-> imLog]>>
HandoverProp == H!Spec
=============================================================================
