----------------------------- MODULE Ownership ------------------------------
(***************************************************************************)
(* The guarantee of the whole protocol: every dirfrag always has exactly   *)
(* one owner, and a subtree changes its owner in one atomic step.          *)
(***************************************************************************)
CONSTANTS Dirs, Ranks

VARIABLE owner

Init == owner \in [Dirs -> Ranks]

(* Rank p hands the dirfrags in S, all of which it owns, to rank q. *)
Handover(p, q, S) ==
    /\ p # q /\ S # {}
    /\ \A d \in S : owner[d] = p
    /\ owner' = [d \in Dirs |-> IF d \in S THEN q ELSE owner[d]]

Next == \E p \in Ranks, q \in Ranks : \E S \in SUBSET Dirs : Handover(p, q, S)

(* The first disjunct adds no behaviour. It saves TLC from trying every    *)
(* set of dirfrags in the many steps of a refinement that leave `owner`    *)
(* unchanged.                                                              *)
Spec == Init /\ [][UNCHANGED owner \/ Next]_owner
=============================================================================
