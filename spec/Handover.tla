------------------------------ MODULE Handover ------------------------------
(***************************************************************************)
(* An abstract protocol that shows why a crash neither loses a subtree nor *)
(* gives it to two ranks. The reason is the order of three journal         *)
(* entries: the importer logs that it may own the subtree; the exporter    *)
(* logs that it no longer owns it; the importer logs that it owns it.      *)
(*                                                                         *)
(* The state consists only of the durable journals. README.md says on      *)
(* which models TLC checks that Handover refines Ownership, and that the   *)
(* repaired Migration refines Handover.                                    *)
(***************************************************************************)
CONSTANTS Dirs, Ranks

VARIABLE journal    \* journal[r][d]: "none", "ambiguous" or "owned"

LOCAL Says(r, S, what) == \A d \in S : journal[r][d] = what

LOCAL Write(r, S, what) ==
    journal' = [journal EXCEPT ![r] = [d \in Dirs |-> IF d \in S THEN what ELSE @[d]]]

LOCAL Owners(d) == {r \in Ranks : journal[r][d] = "owned"}
LOCAL Candidates(d) == {r \in Ranks : journal[r][d] = "ambiguous"}

Init ==
    \E owner \in [Dirs -> Ranks] :
        journal = [r \in Ranks |-> [d \in Dirs |-> IF owner[d] = r THEN "owned" ELSE "none"]]

---------------------------------------------------------------------------
(* EImportStart: the importer q has the data of the subtree S, which p     *)
(* owns.                                                                   *)
LogImportStart(p, q, S) ==
    /\ Says(p, S, "owned")
    /\ Says(q, S, "none")
    /\ Write(q, S, "ambiguous")

(* EExport: the exporter p gives up the subtree. Only the importer q may   *)
(* have an ambiguous import of it. If another rank still had one from an   *)
(* earlier attempt, two ranks could claim the subtree.                     *)
LogExport(p, q, S) ==
    /\ Says(p, S, "owned")
    /\ \A d \in S : Candidates(d) = {q}
    /\ Write(p, S, "none")

(* A successful EImportFinish: no other rank owns the subtree, so q does. *)
LogImportFinish(q, S) ==
    /\ Says(q, S, "ambiguous")
    /\ \A d \in S : Owners(d) = {}
    /\ Write(q, S, "owned")

(* A failed EImportFinish: the exporter still owns the subtree. *)
LogImportAbort(q, S) ==
    /\ Says(q, S, "ambiguous")
    /\ \A d \in S : Owners(d) # {}
    /\ Write(q, S, "none")

Next ==
    \E q \in Ranks, S \in SUBSET Dirs \ {{}} :
        \/ \E p \in Ranks : LogImportStart(p, q, S)
        \/ \E p \in Ranks : LogExport(p, q, S)
        \/ LogImportFinish(q, S)
        \/ LogImportAbort(q, S)

(* As in module Ownership, the first disjunct only saves TLC time.         *)
Spec == Init /\ [][UNCHANGED journal \/ Next]_journal

---------------------------------------------------------------------------
(* At most one rank owns a dirfrag.                                        *)
(* Without it: after a crash two servers claim the directory.              *)
SingleOwnerInv == \A d \in Dirs : \A p, q \in Owners(d) : p = q

(* If no journal owns a dirfrag, exactly one has an ambiguous import of    *)
(* it.                                                                     *)
(* Without it: after a crash the owner of a directory is unknown.          *)
SingleCandidateInv == \A d \in Dirs : Owners(d) = {} => \E q \in Ranks : Candidates(d) = {q}

(* Every state that satisfies both invariants, reachable or not. From      *)
(* these states, HandoverInductive.cfg checks that the two are inductive.  *)
AnyState ==
    /\ journal \in [Ranks -> [Dirs -> {"none", "ambiguous", "owned"}]]
    /\ SingleOwnerInv /\ SingleCandidateInv

(* The owner of each dirfrag. It is undefined if two journals tie.         *)
Owner ==
    [d \in Dirs |-> CHOOSE r \in Ranks : {r} = IF Owners(d) # {} THEN Owners(d) ELSE Candidates(d)]

LOCAL O == INSTANCE Ownership WITH owner <- Owner

(* Handover refines Ownership: a subtree changes its owner when the        *)
(* exporter logs that it no longer owns it.                                *)
OwnershipProp == O!Spec
=============================================================================
