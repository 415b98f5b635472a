--------------------------- MODULE ManyMigrations ---------------------------
(***************************************************************************)
(* Read this spec after OneMigration. It follows one dirfrag among any     *)
(* number of ranks, through any number of attempts, updates and crashes.   *)
(* ManyMigrationsProof shows that the dirfrag always has one owner, whose  *)
(* journal has every acknowledged update.                                  *)
(*                                                                         *)
(* Messages may be late, reordered or lost, and a rank may wrongly believe *)
(* that another has died. A rank decides by its own state and its          *)
(* messages, and by `ready`, which the monitor publishes.                  *)
(*                                                                         *)
(* A migration writes three journal entries. The importer's Start makes    *)
(* its journal ambiguous, the exporter's Export gives the dirfrag up, and  *)
(* the importer's Finish or Abort ends the doubt. After a crash, a rank    *)
(* with an ambiguous journal asks all others, and takes the dirfrag unless *)
(* one claims it. That is right only if no later attempt has begun, which  *)
(* the guards of Begin ensure.                                             *)
(***************************************************************************)
EXTENDS Naturals

CONSTANT Ranks

VARIABLES log,      \* log[r]: what r's durable journal says of the dirfrag
          todo,     \* todo[r]: the entries that r has submitted and that are not durable yet
          phase,    \* phase[r]: r's part in a migration or a recovery
          peer,     \* peer[r]: the other party of that migration
          inc,      \* inc[r]: the incarnation that runs, or that boots next
          knows,    \* knows[r][q]: the oldest incarnation of q that r does not consider dead
          ready,    \* ready[r]: an incarnation of r that has ended its recovery
          missing,  \* missing[r]: the ranks whose resolve r awaits
          unheard,  \* unheard[r]: the ranks whose rejoin ack r awaits
          msgs,     \* the messages in flight
          copy,     \* copy[r]: the version of the dirfrag in r's journal
          version   \* the number of acknowledged updates

journals == <<log, todo>>
parts == <<phase, peer>>
lives == <<inc, knows, ready>>
waits == <<missing, unheard>>
data == <<copy, version>>
vars == <<journals, parts, lives, waits, msgs, data>>

TypeOK ==
    /\ log \in [Ranks -> {"none", "ambiguous", "owned"}]
    /\ todo \in [Ranks -> {"-", "Start", "Start, Abort", "Abort", "Finish", "Export"}]
    /\ phase \in [Ranks -> {"idle",
                            "preparing", "exporting", "committing",  \* of an exporter
                            "logging", "acking", "unsure",           \* of an importer
                            "down", "resolving"}]                    \* after a crash
    /\ peer \in [Ranks -> Ranks]
    /\ inc \in [Ranks -> Nat]
    /\ knows \in [Ranks -> [Ranks -> Nat]]
    /\ ready \in [Ranks -> Nat]
    /\ missing \in [Ranks -> SUBSET Ranks]
    /\ unheard \in [Ranks -> SUBSET Ranks]
    /\ msgs \in SUBSET [type : {"Dir", "Ack", "Finish", "Mine", "NotMine", "RejoinAck"},
                        from : Ranks, to : Ranks, sender : Nat, receiver : Nat, version : Nat]
    /\ copy \in [Ranks -> Nat]
    /\ version \in Nat

Init ==
    /\ \E o \in Ranks : log = [r \in Ranks |-> IF r = o THEN "owned" ELSE "none"]
    /\ todo = [r \in Ranks |-> "-"] /\ phase = [r \in Ranks |-> "idle"] /\ peer = [r \in Ranks |-> r]
    /\ inc = [r \in Ranks |-> 1] /\ ready = inc /\ knows = [r \in Ranks |-> inc]
    /\ missing = [r \in Ranks |-> {}] /\ unheard = missing /\ msgs = {}
    /\ copy = [r \in Ranks |-> 0] /\ version = 0

(* A message from r to the incarnation of q that r knows. This assumes     *)
(* fencing: an incarnation has no address until its predecessor has died.  *)
Mail(r, q, type, v) ==
    IF knows[r][q] > inc[q] THEN {}
    ELSE {[type |-> type, from |-> r, to |-> q, sender |-> inc[r], receiver |-> knows[r][q], version |-> v]}

(* A rank handles only messages between the incarnations that it knows. *)
Due(m, types) ==
    /\ m.type \in types /\ phase[m.to] # "down"
    /\ m.receiver = inc[m.to] /\ m.sender = knows[m.to][m.from]

(* Whether r owns the dirfrag, or will once its journal is durable. *)
Holds(r) == log[r] = "owned" \/ todo[r] = "Finish"

Set(f, r, x) == f' = [f EXCEPT ![r] = x]

---------------------------------------------------------------------------
(* A migration. No export begins until the exporter has all rejoin acks,   *)
(* and each rank that it has seen fail has ended its recovery.             *)
Begin(p, q) ==
    /\ phase[p] = "idle" /\ Holds(p) /\ todo[p] # "Export" /\ p # q
    /\ unheard[p] = {}
    /\ \A r \in Ranks \ {p} : knows[p][r] <= ready[r]
    /\ Set(phase, p, "preparing") /\ Set(peer, p, q)
    /\ UNCHANGED <<journals, lives, waits, msgs, data>>

Cancel(p) ==
    /\ phase[p] = "preparing" /\ Set(phase, p, "idle")
    /\ UNCHANGED <<journals, peer, lives, waits, msgs, data>>

(* The exporter syncs its journal before it sends the data. *)
SendData(p) ==
    /\ phase[p] = "preparing" /\ todo[p] = "-"
    /\ Set(phase, p, "exporting") /\ msgs' = msgs \cup Mail(p, peer[p], "Dir", copy[p])
    /\ UNCHANGED <<journals, peer, lives, waits, data>>

TakeData(m) ==
    /\ Due(m, {"Dir"}) /\ msgs' = msgs \ {m}
    /\ Set(phase, m.to, "logging") /\ Set(peer, m.to, m.from)
    /\ Set(todo, m.to, "Start") /\ Set(copy, m.to, m.version)
    /\ UNCHANGED <<log, lives, waits, version>>

TakeAck(m) ==
    /\ Due(m, {"Ack"}) /\ msgs' = msgs \ {m}
    /\ Set(phase, m.to, "committing") /\ Set(todo, m.to, "Export")
    /\ UNCHANGED <<log, peer, lives, waits, data>>

TakeFinish(m) ==
    /\ Due(m, {"Finish"}) /\ msgs' = msgs \ {m}
    /\ Set(phase, m.to, "idle") /\ Set(todo, m.to, "Finish")
    /\ UNCHANGED <<log, peer, lives, waits, data>>

(* The oldest entry becomes durable, even if its rank is down. If the      *)
(* migration is still going on, the rank then sends its Ack or Finish.     *)
Log(r) ==
    /\ todo[r] # "-"
    /\ Set(log, r, IF todo[r] = "Finish" THEN "owned"
                   ELSE IF todo[r] \in {"Abort", "Export"} THEN "none" ELSE "ambiguous")
    /\ Set(todo, r, IF todo[r] = "Start, Abort" THEN "Abort" ELSE "-")
    /\ \/ phase[r] = "logging" /\ Set(phase, r, "acking") /\ msgs' = msgs \cup Mail(r, peer[r], "Ack", 0)
       \/ phase[r] = "committing" /\ Set(phase, r, "idle") /\ msgs' = msgs \cup Mail(r, peer[r], "Finish", 0)
       \/ phase[r] \notin {"logging", "committing"} /\ UNCHANGED <<phase, msgs>>
    /\ UNCHANGED <<peer, lives, waits, data>>

(* A client's update becomes durable, and is acknowledged. A migration     *)
(* freezes the dirfrag, so only an idle owner may write.                   *)
MayWrite(r) == log[r] = "owned" /\ todo[r] = "-" /\ phase[r] = "idle"
Update(r) ==
    /\ MayWrite(r) /\ version' = version + 1 /\ Set(copy, r, version + 1)
    /\ UNCHANGED <<journals, parts, lives, waits, msgs>>

---------------------------------------------------------------------------
(* Failures. Rank r concludes, rightly or not, that an incarnation of q    *)
(* has died. An exporter stops waiting, but cannot take back an Export. An *)
(* importer that has not sent its Ack aborts. One that has is unsure,      *)
(* because the exporter may have given the dirfrag up.                     *)
Suspect(r, q) ==
    /\ phase[r] # "down" /\ r # q
    /\ knows' = [knows EXCEPT ![r] = [@ EXCEPT ![q] = @ + 1]]
    /\ Set(phase, r, IF peer[r] # q \/ phase[r] \in {"unsure", "resolving"} THEN phase[r]
                     ELSE IF phase[r] = "acking" THEN "unsure" ELSE "idle")
    /\ Set(todo, r, IF peer[r] = q /\ phase[r] = "logging" THEN "Start, Abort" ELSE todo[r])
    /\ UNCHANGED <<log, peer, inc, ready, waits, msgs, data>>

(* The entries that are not durable yet may survive a crash, or be lost. *)
Crash(r) ==
    /\ phase[r] # "down" /\ Set(phase, r, "down") /\ Set(inc, r, inc[r] + 1)
    /\ \/ UNCHANGED todo
       \/ Set(todo, r, "-")
    /\ Set(knows, r, [q \in Ranks |-> 1]) /\ Set(missing, r, {}) /\ Set(unheard, r, {})
    /\ UNCHANGED <<log, peer, ready, msgs, data>>

(* The next incarnation replays the durable journal. An ambiguous one must *)
(* hear all resolves, and an owner all rejoin acks.                        *)
Boot(r) ==
    /\ phase[r] = "down" /\ Set(todo, r, "-")
    /\ Set(phase, r, IF log[r] = "ambiguous" THEN "resolving" ELSE "idle")
    /\ Set(missing, r, IF log[r] = "ambiguous" THEN Ranks \ {r} ELSE {})
    /\ Set(unheard, r, IF log[r] = "owned" THEN Ranks \ {r} ELSE {})
    /\ UNCHANGED <<log, peer, lives, msgs, data>>

(* Resolve: a rank without an open export says whether it has the dirfrag. *)
SendResolve(r, q) ==
    /\ phase[r] \in {"idle", "resolving"} /\ todo[r] # "Export" /\ r # q
    /\ msgs' = msgs \cup Mail(r, q, IF Holds(r) THEN "Mine" ELSE "NotMine", 0)
    /\ UNCHANGED <<journals, parts, lives, waits, data>>

Settle(q, entry) == Set(phase, q, "idle") /\ Set(todo, q, entry) /\ Set(missing, q, {})

(* Rank q, whose import is in doubt, learns whether p has the dirfrag. *)
Learn(q, p, claimed) ==
    /\ phase[q] = "resolving" \/ (phase[q] = "unsure" /\ peer[q] = p)
    /\ IF claimed THEN Settle(q, "Abort")
       ELSE IF phase[q] = "unsure" THEN Settle(q, "Finish")
       ELSE Set(missing, q, missing[q] \ {p}) /\ UNCHANGED <<phase, todo>>
    /\ UNCHANGED <<log, peer, lives, unheard, msgs, data>>

TakeResolve(m) == Due(m, {"Mine", "NotMine"}) /\ Learn(m.to, m.from, m.type = "Mine")

(* No rank has claimed the dirfrag, so q takes it. *)
EndResolve(q) ==
    /\ phase[q] = "resolving" /\ missing[q] = {} /\ Settle(q, "Finish")
    /\ UNCHANGED <<log, peer, lives, unheard, msgs, data>>

(* Rejoin: a rank says that it has no import in doubt, and only such a     *)
(* rank ends its own recovery. The second conjunct is the repair           *)
(* AwaitReversal. Ceph acknowledges before its Abort is durable, so the    *)
(* owner may begin another export while this journal is still ambiguous.   *)
(* If a crash then loses the Abort, both importers may take the dirfrag.   *)
Settled(r) == phase[r] = "idle" /\ todo[r] \notin {"Start, Abort", "Abort"}

SendRejoinAck(r, q) ==
    /\ Settled(r) /\ r # q /\ msgs' = msgs \cup Mail(r, q, "RejoinAck", 0)
    /\ UNCHANGED <<journals, parts, lives, waits, data>>

TakeRejoinAck(m) ==
    /\ Due(m, {"RejoinAck"}) /\ Set(unheard, m.to, unheard[m.to] \ {m.from})
    /\ UNCHANGED <<journals, parts, lives, missing, msgs, data>>

(* The monitor makes a rank active. *)
EndRecovery(r) ==
    /\ Settled(r) /\ Set(ready, r, inc[r])
    /\ UNCHANGED <<journals, parts, inc, knows, waits, msgs, data>>

(* A clean stop needs no action of its own. The monitor stops only a rank  *)
(* that owns nothing, has no entry pending and is in no migration. So a    *)
(* stop is Crash, Boot and EndRecovery at once. Until the rank is active   *)
(* again, the monitor answers for it: each cluster map that it publishes   *)
(* counts as a NotMine and a RejoinAck from the new incarnation.           *)

(* It is always safe to lose a message, to wait for more ranks, or to      *)
(* forget a former peer or a recovery.                                     *)
Forget ==
    /\ msgs' \in SUBSET msgs
    /\ \E r \in Ranks, q \in Ranks :
           \/ UNCHANGED <<peer, ready, waits>>
           \/ phase[r] \in {"idle", "down", "resolving"} /\ Set(peer, r, r) /\ UNCHANGED <<ready, waits>>
           \/ ready[r] > 1 /\ Set(ready, r, ready[r] - 1) /\ UNCHANGED <<peer, waits>>
           \/ Set(missing, r, missing[r] \cup {q}) /\ UNCHANGED <<peer, ready, unheard>>
           \/ Set(unheard, r, unheard[r] \cup {q}) /\ UNCHANGED <<peer, ready, missing>>
    /\ UNCHANGED <<journals, phase, inc, knows, data>>

Next ==
    \/ \E r \in Ranks : Cancel(r) \/ SendData(r) \/ Log(r) \/ Update(r)
    \/ \E r \in Ranks : Crash(r) \/ Boot(r) \/ EndResolve(r) \/ EndRecovery(r)
    \/ \E r \in Ranks, q \in Ranks : Begin(r, q) \/ Suspect(r, q) \/ SendResolve(r, q) \/ SendRejoinAck(r, q)
    \/ \E m \in msgs : TakeData(m) \/ TakeAck(m) \/ TakeFinish(m) \/ TakeResolve(m) \/ TakeRejoinAck(m)
    \/ Forget

Spec == Init /\ [][Next]_vars

---------------------------------------------------------------------------
Owned == \E p \in Ranks : log[p] = "owned"

(* An ambiguous import is the owner once the exporter has given up. *)
IsOwner(r) == log[r] = "owned" \/ (log[r] = "ambiguous" /\ ~Owned)

(* The durable journals name exactly one owner, and only it may write. *)
OneOwnerInv ==
    /\ \E r \in Ranks : IsOwner(r)
    /\ \A r \in Ranks, q \in Ranks : (IsOwner(r) \/ MayWrite(r)) /\ IsOwner(q) => r = q

(* The owner's journal has every acknowledged update. *)
AcknowledgedInv == \A r \in Ranks : IsOwner(r) => copy[r] = version
=============================================================================
