----------------------------- MODULE Refinement -----------------------------
(***************************************************************************)
(* Stepwise refinement: Migration refines Handover, and Handover refines   *)
(* Ownership. OwnershipProp in module PropertiesOfOwnership checks         *)
(* directly that Migration refines Ownership.                              *)
(***************************************************************************)
EXTENDS Properties

(* The status of each dirfrag in the durable journal of each rank. *)
LOCAL DurableJournals ==
    [r \in Ranks |-> [d \in Dirs |-> IF d \in DOMAIN mds[r].durable THEN mds[r].durable[d] ELSE "none"]]

LOCAL H == INSTANCE Handover WITH journal <- DurableJournals

(* Migration refines Handover: the ranks write the three journal entries   *)
(* of a migration in the right order.                                      *)
(* Without it: a crash between two entries loses a subtree, or gives it    *)
(* two owners.                                                             *)
HandoverProp == H!Spec
=============================================================================
