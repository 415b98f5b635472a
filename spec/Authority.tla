----------------------------- MODULE Authority ------------------------------
(***************************************************************************)
(* The subtree map of one rank (MDCache): which rank owns each dirfrag, as *)
(* far as this rank knows. A subtree root carries an authority pair        *)
(* (dir_auth); every other dirfrag inherits the pair of its parent.        *)
(***************************************************************************)
EXTENDS Step, Repairing

RECURSIVE SubtreeRoot(_, _)
SubtreeRoot(m, d) == IF IsSubtreeRoot(m, d) THEN d ELSE SubtreeRoot(m, Parent[d])

AuthorityOf(m, d) == m.cache[SubtreeRoot(m, d)].dirAuth
InodeAuthority(m, d) == IF d = Root THEN Sole(RootRank) ELSE AuthorityOf(m, Parent[d])

(* Whether m owns the inode of d. An inode has the auth bit of the dirfrag *)
(* that contains it.                                                       *)
IsInodeAuth(m, d) ==
    IF d = Root THEN m.rank = RootRank
    ELSE Parent[d] \in Held(m) /\ m.cache[Parent[d]].auth

(* Whether no subtree root lies strictly between d and x. *)
LOCAL Clear(m, d, x) ==
    \A y \in (Path[x] \cap Below[d]) \ {x} : ~IsSubtreeRoot(m, y)

(* The bounds of d: the nearest subtree roots below it. d itself need not  *)
(* be a subtree root.                                                      *)
Bounds(m, d) == {b \in Below[d] \cap Held(m) : IsSubtreeRoot(m, b) /\ Clear(m, d, b)}

(* The dirfrags from d down to its bounds: d, and all that inherit their   *)
(* authority through d.                                                    *)
Region(m, d) ==
    {d} \cup {x \in Below[d] \cap Held(m) : ~IsSubtreeRoot(m, x) /\ Clear(m, d, x)}

(* Sets the authority pair of d. If the pair becomes unambiguous, wakes    *)
(* the contexts that wait for that (CDir::set_dir_auth).                   *)
SetDirAuth(t, d, auth) ==
    LET m == t.mds
        old == m.cache[d].dirAuth
        turns == (old = Inherit) # (auth = Inherit)
        frozenRoot == m.cache[d].freeze = d /\ m.cache[d].frozen
        freezing == m.cache[d].freeze = d /\ ~m.cache[d].frozen
        foreign == old = Inherit /\ auth # Inherit /\ m.cache[d].freeze # NoDir /\ ~freezing
        mergesAgain == KeepFrozenRoot /\ ~m.cache[d].auth /\ auth = AuthorityOf(m, d)
        checked == Check(Check(t, foreign => mergesAgain, "SetDirAuthFreeze"),
                         turns /\ IsInodeAuth(m, d) => ~frozenRoot, "SetDirAuthFrozen")
        set(x) == [x EXCEPT !.mds.cache[d].dirAuth = auth]
    IN Then(checked, LAMBDA x :
            IF IsAmbiguous(old) /\ ~IsAmbiguous(auth) THEN Wake(set(x), "SingleAuth", d) ELSE set(x))

(* Makes d a subtree root with the pair `auth`. The bounds below d do not  *)
(* change, and nothing merges (MDCache::adjust_subtree_auth).              *)
AdjustSubtreeAuth(t, d, auth) == SetDirAuth(t, d, auth)

(* Merges d into its parent's subtree if both have the same unambiguous    *)
(* authority and no flag forbids it (MDCache::try_subtree_merge_at).       *)
TryMergeAt(t, d) ==
    LET m == t.mds
        own == m.cache[d].dirAuth
    IN IF IsAmbiguous(own) \/ m.cache[d].state \cap {"EXPORTBOUND", "AUXSUBTREE"} # {} \/ d = Root
       THEN t
       ELSE IF KeepFrozenRoot /\ m.cache[d].freeze = d /\ m.cache[d].frozen THEN t
       ELSE IF own = AuthorityOf(m, Parent[d]) THEN SetDirAuth(t, d, Inherit) ELSE t

(* Tries to merge d into its parent's subtree, and then each of the bounds *)
(* that d had (MDCache::try_subtree_merge).                                *)
TrySubtreeMerge(t, d) ==
    LET checked == Check(t, IsSubtreeRoot(t.mds, d), "TrySubtreeMergeRoot")
    IN Then(checked, LAMBDA x : FoldSet(TryMergeAt, TryMergeAt(x, d), Bounds(x.mds, d)))

(***************************************************************************)
(* Makes d a subtree root with the pair `auth` and exactly these bounds    *)
(* (MDCache::adjust_bounded_subtree_auth). A bound that was not a subtree  *)
(* root keeps its old authority. Any other root between d and the bounds   *)
(* merges into d's subtree, which requires an unambiguous pair.            *)
(***************************************************************************)
AdjustBoundedSubtreeAuth(t, d, bounds, auth) ==
    LET m == t.mds
        kept == TLCEval([b \in bounds |-> AuthorityOf(m, b)])
        beyond(x) == \E b \in bounds \cap Below[d] : b \in Path[x]
        extra == {x \in Below[d] \cap Held(m) : IsSubtreeRoot(m, x) /\ ~beyond(x)}
        stuck == {x \in extra : IsAmbiguous(auth) \/ m.cache[x].state \cap {"EXPORTBOUND", "AUXSUBTREE"} # {}}
        bind(x, b) ==
            IF IsSubtreeRoot(m, b) THEN x ELSE AdjustSubtreeAuth(x, b, kept[b])
        swallow(x, y) == SetDirAuth(AdjustSubtreeAuth(x, y, auth), y, Inherit)
        based == Check(AdjustSubtreeAuth(t, d, auth), stuck = {}, "AdjustBoundedSubtreeAuthExtra")
    IN FoldDown(swallow, FoldDown(bind, based, bounds), extra)

(* Asserts that d has exactly these bounds                                 *)
(* (MDCache::verify_subtree_bounds).                                       *)
VerifySubtreeBounds(t, d, bounds) ==
    Check(t, Bounds(t.mds, d) = bounds, "VerifySubtreeBounds")

(***************************************************************************)
(* Records that `auth` is the authority from d down to `bounds`, as        *)
(* another rank has said in a notification, a claim or a report of an      *)
(* import. Each of these can be out of date when it arrives. With the      *)
(* repair KeepOwnSubtrees, this neither changes nor creates a pair that    *)
(* names this rank.                                                        *)
(***************************************************************************)
AcceptHearsay(t, d, bounds, auth) ==
    LET m == t.mds
        mine(pair) == m.rank \in {pair[1], pair[2]}
        stops == {x \in Below[d] \cap Held(m) : x \in bounds \/ mine(m.cache[x].dirAuth)}
        assign(ends) == TrySubtreeMerge(VerifySubtreeBounds(AdjustBoundedSubtreeAuth(t, d, ends, auth), d, ends), d)
    IN IF "KeepOwnSubtrees" \notin Repairs THEN assign(bounds \cap Held(m))
       ELSE IF mine(auth) \/ mine(AuthorityOf(m, d)) THEN t
       ELSE assign({x \in stops : Path[x] \cap stops = {x}})
=============================================================================
