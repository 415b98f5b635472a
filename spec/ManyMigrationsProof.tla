------------------------ MODULE ManyMigrationsProof -------------------------
(***************************************************************************)
(* An inductive invariant of ManyMigrations. The argument:                 *)
(*                                                                         *)
(* An attempt is open from the moment that its data are sent until the     *)
(* importer's journal is sure again. At most one attempt is open, because  *)
(* the owner begins no other: it is still exporting, or awaits the         *)
(* importer's recovery, or has crashed and awaits the importer's rejoin    *)
(* ack. So only one journal is ambiguous. The exporter gives the dirfrag   *)
(* up only while that journal is ambiguous and has no Abort pending. It    *)
(* sends a resolve only once its export can no longer commit, so the       *)
(* importer learns the final outcome. The importer therefore finishes if   *)
(* the exporter has given up, and aborts otherwise. No rank writes while   *)
(* an export may still commit, so the importer's copy is current.          *)
(*                                                                         *)
(* z3 proves the three theorems at the end, for every set Ranks.           *)
(***************************************************************************)
EXTENDS ManyMigrations

(* Whether the journal of q is ambiguous, or is about to be. *)
Doubts(q) == log[q] = "ambiguous" \/ todo[q] \in {"Start", "Start, Abort"}

(* Whether m has this type, and its receiver may still handle it. *)
Live(m, type) == m.type = type /\ m.receiver = inc[m.to] /\ m.sender >= knows[m.to][m.from]

Offers(m) == Live(m, "Dir")
Exports(p, q) == phase[p] = "exporting" /\ peer[p] = q
MayCommit(p, q) == Exports(p, q) \/ todo[p] = "Export"
Waits(q, p) == phase[q] = "acking" /\ peer[q] = p

---------------------------------------------------------------------------
(* A submitted entry fits the durable journal. *)
EntriesFit ==
    \A r \in Ranks :
        /\ todo[r] \in {"Start", "Start, Abort"} => log[r] = "none"
        /\ todo[r] \in {"Abort", "Finish"} => log[r] = "ambiguous"
        /\ todo[r] = "Export" => log[r] = "owned"

(* The phase of a rank fits its journal. *)
PhasesFit ==
    \A r \in Ranks :
        /\ phase[r] = "idle" => todo[r] # "Start" /\ (log[r] = "ambiguous" => todo[r] # "-")
        /\ phase[r] = "preparing" => Holds(r) /\ todo[r] # "Export"
        /\ phase[r] = "exporting" => log[r] = "owned" /\ todo[r] = "-"
        /\ phase[r] = "committing" => todo[r] = "Export"
        /\ phase[r] = "logging" => todo[r] = "Start"
        /\ phase[r] \in {"acking", "unsure", "resolving"} => log[r] = "ambiguous" /\ todo[r] = "-"
        /\ phase[r] \notin {"idle", "down", "resolving"} => peer[r] # r

(* An incarnation that is down or resolving is not ready. *)
ReadyHasRecovered ==
    \A r \in Ranks : ready[r] <= inc[r] /\ (phase[r] \in {"down", "resolving"} => ready[r] < inc[r])

(* A rank migrates only with an incarnation that has booted. *)
PeersHaveBooted ==
    \A r \in Ranks : LET q == peer[r] IN
        phase[r] \in {"preparing", "committing", "logging", "acking"} =>
            knows[r][q] <= inc[q] /\ (phase[q] = "down" => knows[r][q] < inc[q])

(* A message names no future incarnation, and a migration's message only   *)
(* incarnations that have booted.                                          *)
SendersHaveBooted ==
    \A m \in msgs :
        /\ m.from # m.to /\ m.sender <= inc[m.from] /\ m.receiver <= inc[m.to]
        /\ phase[m.from] = "down" => m.sender < inc[m.from]
        /\ m.type \in {"Dir", "Ack", "Finish"} /\ phase[m.to] = "down" => m.receiver < inc[m.to]

---------------------------------------------------------------------------
(* At most one journal owns the dirfrag. *)
OneOwned ==
    \A p \in Ranks, q \in Ranks : log[p] = "owned" /\ log[q] = "owned" => p = q

(* At most one import is in doubt. *)
OneDoubt ==
    \A p \in Ranks, q \in Ranks : Doubts(p) /\ Doubts(q) => p = q

(* Data in flight come from the owner, and no other attempt is open. *)
OneOffer ==
    \A m \in msgs : Offers(m) =>
        /\ log[m.from] = "owned" /\ todo[m.from] = "-"
        /\ \A q \in Ranks : ~Doubts(q)
        /\ \A n \in msgs : Offers(n) => m = n

(* Once the exporter has submitted its Export, the importer cannot abort. *)
ImporterStays ==
    (~Owned \/ \E p \in Ranks : todo[p] = "Export") =>
        \E q \in Ranks : log[q] = "ambiguous" /\ todo[q] # "Abort"

(* An importer submits Finish only after the exporter has given up. *)
FinishIsLast ==
    \A q \in Ranks : todo[q] = "Finish" => ~Owned

(* An importer waits for the rank that still owns the dirfrag, if any. *)
ImporterAsksOwner ==
    \A p \in Ranks, q \in Ranks : log[p] = "owned" =>
        /\ phase[q] \in {"logging", "acking", "unsure"} => peer[q] = p
        /\ phase[q] = "resolving" => p \in missing[q]

---------------------------------------------------------------------------
(* The next five conjuncts follow an attempt from stage to stage, for as   *)
(* long as both ends live and trust each other.                            *)

(* While the data are in flight, the exporter waits for the Ack. *)
DataInStep ==
    \A m \in msgs : LET p == m.from  q == m.to IN
        Offers(m) /\ m.sender = inc[p] /\ knows[p][q] <= inc[q] => Exports(p, q) /\ knows[p][q] = inc[q]

(* While the importer logs its Start, the exporter waits for the Ack. *)
StartInStep ==
    \A q \in Ranks : LET p == peer[q] IN
        phase[q] = "logging" /\ knows[q][p] = inc[p] /\ knows[p][q] <= inc[q] =>
            Exports(p, q) /\ knows[p][q] = inc[q]

(* An Ack in flight is awaited, and its sender's journal is ambiguous. *)
AckInStep ==
    \A m \in msgs : LET q == m.from  p == m.to IN Live(m, "Ack") =>
        /\ Exports(p, q) /\ m.sender = knows[p][q] /\ m.version = 0
        /\ log[q] = "ambiguous" /\ todo[q] = "-"
        /\ m.sender = inc[q] /\ knows[q][p] <= inc[p] => Waits(q, p) /\ knows[q][p] = inc[p]

(* While the exporter logs its Export, the importer waits for the Finish. *)
ExportInStep ==
    \A p \in Ranks : LET q == peer[p] IN
        phase[p] = "committing" /\ knows[p][q] = inc[q] /\ knows[q][p] <= inc[p] =>
            Waits(q, p) /\ knows[q][p] = inc[p]

(* A Finish in flight is awaited, and its sender has given up. *)
FinishInStep ==
    \A m \in msgs : Live(m, "Finish") =>
        Waits(m.to, m.from) /\ m.sender = knows[m.to][m.from] /\ ~Owned /\ m.version = 0

---------------------------------------------------------------------------
(* Whether m is a resolve that can settle an import, now or later. *)
Decides(m) ==
    LET q == m.to IN
    /\ m.type \in {"Mine", "NotMine"} /\ m.receiver = inc[q]
    /\ \/ phase[q] \in {"down", "resolving"} /\ Doubts(q)
       \/ phase[q] = "unsure" /\ peer[q] = m.from /\ m.sender >= knows[q][m.from]
       \/ phase[q] \in {"logging", "acking"} /\ peer[q] = m.from /\ m.sender > knows[q][m.from]
       \/ \E n \in msgs : Offers(n) /\ n.to = q /\ n.from = m.from /\ m.sender > n.sender

(* A resolve that can settle an import is true, and stays true. *)
ResolvesAreTrue ==
    \A m \in msgs : Decides(m) =>
        IF m.type = "Mine" THEN log[m.from] = "owned" /\ ~MayCommit(m.from, m.to) ELSE log[m.from] # "owned"

(* Whether p has crashed, and needs a rejoin ack that is not on its way. *)
Unheard(p, q) ==
    /\ phase[p] = "down" \/ (phase[p] = "idle" /\ q \in unheard[p])
    /\ \A m \in msgs : m.from = q /\ m.to = p /\ m.type = "RejoinAck" => m.receiver < inc[p]

(* While an import is in doubt, the owner cannot begin another export. *)
DoubtBlocksOwner ==
    \A p \in Ranks, q \in Ranks : log[p] = "owned" /\ Doubts(q) =>
        \/ Unheard(p, q)
        \/ phase[p] = "idle" /\ knows[p][q] > ready[q]
        \/ phase[p] \in {"exporting", "committing"} /\ peer[p] = q /\ knows[p][q] >= ready[q]

(* While data are in flight, the owner cannot begin another export. *)
OfferBlocksOwner ==
    \A m \in msgs : LET p == m.from  q == m.to IN Offers(m) =>
        IF m.sender < inc[p] THEN Unheard(p, q)
        ELSE Exports(p, q) \/ (phase[p] = "idle" /\ knows[p][q] > inc[q])

(* Every copy that is the owner's, or can become it, has all updates. *)
CopiesAreCurrent ==
    /\ \A p \in Ranks : log[p] = "owned" => copy[p] = version
    /\ \A q \in Ranks : Doubts(q) /\ (~Owned \/ \E p \in Ranks : MayCommit(p, q)) => copy[q] = version
    /\ \A m \in msgs : Offers(m) /\ phase[m.from] = "exporting" => m.version = version

---------------------------------------------------------------------------
Inv ==
    /\ EntriesFit /\ PhasesFit /\ ReadyHasRecovered /\ PeersHaveBooted /\ SendersHaveBooted
    /\ OneOwned /\ OneDoubt /\ OneOffer /\ ImporterStays /\ FinishIsLast /\ ImporterAsksOwner
    /\ DataInStep /\ StartInStep /\ AckInStep /\ ExportInStep /\ FinishInStep
    /\ ResolvesAreTrue /\ DoubtBlocksOwner /\ OfferBlocksOwner /\ CopiesAreCurrent

THEOREM Initially == Init => TypeOK /\ Inv
THEOREM Preserved == TypeOK /\ Inv /\ Next => TypeOK' /\ Inv'
THEOREM Safe == TypeOK /\ Inv => OneOwnerInv /\ AcknowledgedInv

(* Bounds the state for TLC: one update, one crash, one message in flight, *)
(* and no needless waiting. The theorems do not use it.                    *)
Small ==
    /\ version <= 1
    /\ \A r \in Ranks, q \in Ranks : knows[r][q] <= 2 /\ (r # q => inc[r] + inc[q] <= 3)
    /\ \A r \in Ranks :
           /\ r \notin missing[r] \cup unheard[r]
           /\ missing[r] # {} => phase[r] = "resolving"
           /\ unheard[r] # {} => log[r] = "owned" /\ inc[r] > 1
    /\ \A m \in msgs, n \in msgs : m = n
=============================================================================
