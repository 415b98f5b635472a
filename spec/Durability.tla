----------------------------- MODULE Durability -----------------------------
(***************************************************************************)
(* An abstract protocol that shows why an acknowledged update survives     *)
(* migrations and crashes. Module Handover says which rank's journal is    *)
(* authoritative; this module adds the contents of the journals.           *)
(*                                                                         *)
(* Dirs migrates as one subtree. The module follows a single update, which *)
(* a client may request at any time: a behaviour that loses any update can *)
(* lose this update in the same way.                                       *)
(***************************************************************************)
EXTENDS Handover, Naturals

CONSTANTS MaxAttempts,  \* how many exports may begin
          Without       \* the rules that are disabled, for negative controls

Rules == {"ReplyWhenSafe",  \* a rank acknowledges an update when it is durable
          "DrainPins",      \* a rank sends a subtree only when no update is in progress
          "StayFrozen",     \* a rank begins no update until its export has ended
          "LogData",        \* EImportStart holds the data of the subtree
          "MatchAttempt"}   \* EExport follows the EImportStart of its own attempt

ASSUME Without \subseteq Rules

Rule(name, condition) == name \in Without \/ condition

VARIABLES pending,       \* the ranks that have submitted the update to their journal
          stored,        \* the ranks whose durable journal has the update
          acknowledged,  \* whether the client has been told that the update is safe
          sent,          \* the MExportDir of every attempt, which may arrive at any time
          exporting,     \* rank -> the attempt for which it has frozen the subtree, or 0
          imported       \* rank -> the attempt of its ambiguous import, or 0

update == <<pending, stored, acknowledged>>
attempts == <<sent, exporting, imported>>

Owns(r) == \A d \in Dirs : journal[r][d] = "owned"

DurableInit ==
    /\ Init /\ \E r \in Ranks : Owns(r)
    /\ pending = {} /\ stored = {} /\ acknowledged = FALSE
    /\ sent = {} /\ exporting = [r \in Ranks |-> 0] /\ imported = [r \in Ranks |-> 0]

---------------------------------------------------------------------------
(* The owner auth-pins the subtree and submits the update to its journal.  *)
(* An importer may do so before its EImportFinish is durable, but the      *)
(* update follows that entry in the journal.                               *)
Submit(r) ==
    /\ Owns(r) /\ ~acknowledged
    /\ Rule("StayFrozen", exporting[r] = 0)
    /\ pending' = pending \cup {r}
    /\ UNCHANGED <<journal, stored, acknowledged, attempts>>

(* The update becomes durable, and its auth pin is released. *)
Commit(r) ==
    /\ r \in pending
    /\ pending' = pending \ {r} /\ stored' = stored \cup {r}
    /\ UNCHANGED <<journal, acknowledged, attempts>>

(* The client receives the reply that its update is safe. *)
Acknowledge(r) ==
    /\ r \in pending \cup stored
    /\ Rule("ReplyWhenSafe", r \in stored)
    /\ acknowledged' = TRUE
    /\ UNCHANGED <<journal, pending, stored, attempts>>

---------------------------------------------------------------------------
(* The exporter has frozen the subtree, and sends its committed data. *)
Send(p, q) ==
    \E n \in 1..MaxAttempts :
        /\ {m.attempt : m \in sent} = 1..(n - 1)
        /\ Owns(p) /\ p # q /\ exporting[p] = 0
        /\ Rule("DrainPins", p \notin pending)
        /\ sent' = sent \cup {[attempt |-> n, from |-> p, to |-> q, updated |-> p \in stored]}
        /\ exporting' = [exporting EXCEPT ![p] = n]
        /\ UNCHANGED <<journal, update, imported>>

(* The importer journals the data, which replace any earlier version of    *)
(* the subtree in its journal.                                             *)
ImportStart(m) ==
    /\ LogImportStart(m.from, m.to, Dirs)
    /\ stored' = IF "LogData" \in Without THEN stored
                 ELSE IF m.updated THEN stored \cup {m.to} ELSE stored \ {m.to}
    /\ imported' = [imported EXCEPT ![m.to] = m.attempt]
    /\ UNCHANGED <<pending, acknowledged, sent, exporting>>

Export(m) ==
    /\ exporting[m.from] = m.attempt
    /\ Rule("MatchAttempt", imported[m.to] = m.attempt)
    /\ LogExport(m.from, m.to, Dirs)
    /\ exporting' = [exporting EXCEPT ![m.from] = 0]
    /\ UNCHANGED <<update, sent, imported>>

SettleImport(q) ==
    /\ LogImportFinish(q, Dirs) \/ LogImportAbort(q, Dirs)
    /\ imported' = [imported EXCEPT ![q] = 0]
    /\ UNCHANGED <<update, sent, exporting>>

(* The rank loses its pending update, and its export ends. A cancellation  *)
(* has the same effect, since a frozen subtree has no pending update.      *)
Crash(r) ==
    /\ pending' = pending \ {r}
    /\ exporting' = [exporting EXCEPT ![r] = 0]
    /\ UNCHANGED <<journal, stored, acknowledged, sent, imported>>

DurableNext ==
    \/ \E r \in Ranks : Submit(r) \/ Commit(r) \/ Acknowledge(r) \/ SettleImport(r) \/ Crash(r)
    \/ \E p \in Ranks, q \in Ranks : Send(p, q)
    \/ \E m \in sent : ImportStart(m) \/ Export(m)

DurableSpec == DurableInit /\ [][DurableNext]_<<journal, update, attempts>>

---------------------------------------------------------------------------
(* An acknowledged update is in the durable journal of the rank that would *)
(* own the tree if all ranks crashed now.                                  *)
(* Without it: a file is gone after its fsync has returned.                *)
AcknowledgedInv == acknowledged => \A d \in Dirs : Owner[d] \in stored

(* Durability refines Handover. DurabilityTest checks this with TLC, for   *)
(* three ranks and three attempts.                                         *)
HandoverProp == Spec
=============================================================================
