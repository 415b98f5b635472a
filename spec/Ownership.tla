----------------------------- MODULE Ownership ------------------------------
(***************************************************************************)
(* What the whole protocol guarantees: every dirfrag has exactly one owner *)
(* at any time, and a handover of a tree is one atomic step.               *)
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

(* The first disjunct adds no behaviour. It spares TLC trying every set of *)
(* dirfrags in the many steps of a refinement that change nothing here.    *)
Spec == Init /\ [][UNCHANGED owner \/ Next]_owner
=============================================================================
