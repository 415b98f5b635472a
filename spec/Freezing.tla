------------------------------ MODULE Freezing ------------------------------
(***************************************************************************)
(* Auth pins and freezing (CDir). An operation holds an auth pin on a      *)
(* dirfrag to keep it from migrating. A freezing subtree grants no new     *)
(* auth pins to requests, and is frozen once the existing pins are         *)
(* released.                                                               *)
(***************************************************************************)
EXTENDS Authority

IsFrozen(m, d) == m.cache[d].freeze # NoDir /\ m.cache[d].frozen
IsFreezing(m, d) == m.cache[d].freeze # NoDir /\ ~m.cache[d].frozen
IsFrozenRoot(m, d) == m.cache[d].freeze = d /\ m.cache[d].frozen
IsInodeFrozen(m, d) == d # Root /\ IsFrozen(m, Parent[d])

(* Whether a request may auth-pin d (CDir::can_auth_pin). The migrator     *)
(* does not check this for its own pins.                                   *)
CanAuthPin(m, d) == m.cache[d].auth /\ m.cache[d].freeze = NoDir

LOCAL Members(m, d) == {x \in Held(m) : m.cache[x].freeze = d}

LOCAL FreezePins(m, d) ==
    LET add(n, x) == n + m.cache[x].authPins IN FoldSet(add, 0, Members(m, d))

AuthPinOn(t, d) == Then(t, LAMBDA x : [x EXCEPT !.mds.cache[d].authPins = @ + 1])

(***************************************************************************)
(* Completes the freeze of d at the authority (CDir::_freeze_tree).        *)
(* Dirfrags below d that are not part of this freeze become subtree roots. *)
(* d also becomes a subtree root, with the pair <<r, r>> for its owner r,  *)
(* so that it cannot merge into its parent's subtree.                      *)
(***************************************************************************)
LOCAL FreezeNow(t, d) ==
    LET m == t.mds
        auth == AuthorityOf(m, d)
        shares(x) == m.cache[x].freeze = d
        outside == {x \in Region(m, d) \ {d} : ~shares(x) /\ \A y \in (Path[x] \cap Below[d]) \ {x} : shares(y)}
        own(x, y) == AdjustSubtreeAuth(x, y, auth)
        split == FoldDown(own, Check(t, ~IsAmbiguous(auth), "FreezeTreeAmbiguous"), outside)
        rooted == AdjustSubtreeAuth(split, d, <<auth[1], auth[1]>>)
    IN Then(rooted, LAMBDA x : [x EXCEPT !.mds.cache =
            TLCEval([y \in DOMAIN @ |-> IF @[y].freeze = d THEN [@[y] EXCEPT !.frozen = TRUE] ELSE @[y]])])

(* Completes the freeze of d if only the freeze's own auth pin is left     *)
(* (CDir::maybe_finish_freeze). If d is not a subtree root, its inode is   *)
(* never frozen here, since an enclosing freeze makes d a root first.      *)
LOCAL MaybeFinishFreeze(t, d) ==
    IF d = NoDir \/ d \notin Held(t.mds) THEN t
    ELSE IF ~(t.mds.cache[d].freeze = d) \/ t.mds.cache[d].frozen \/ FreezePins(t.mds, d) # 1 THEN t
    ELSE Then(FreezeNow(t, d), LAMBDA x :
            Wake([x EXCEPT !.mds.cache[d].authPins = @ - 1], "Frozen", d))

AuthUnpinOn(t, d) ==
    LET checked == Check(t, t.mds.cache[d].authPins > 0, "AuthUnpinUnpinned")
    IN Then(checked, LAMBDA x :
            MaybeFinishFreeze([x EXCEPT !.mds.cache[d].authPins = @ - 1], x.mds.cache[d].freeze))

AuthPinAll(t, S) == FoldDown(AuthPinOn, t, S)
AuthUnpinAll(t, S) == FoldDown(AuthUnpinOn, t, S)

(* d, and the dirfrags in its region that can be reached from d through    *)
(* dirfrags that satisfy Free.                                             *)
LOCAL Walk(m, d, Free(_)) ==
    {x \in Region(m, d) : x = d \/ \A y \in Path[x] \cap Below[d] : Free(y)}

LOCAL Mark(cache, S, root, frozen) ==
    TLCEval([y \in DOMAIN cache |->
        IF y \in S THEN [cache[y] EXCEPT !.freeze = root, !.frozen = frozen] ELSE cache[y]])

(* Starts to freeze d: takes an auth pin on d, then waits until all other  *)
(* auth pins are released (CDir::freeze_tree).                             *)
FreezeTree(t, d) ==
    LET checked == Check(t, t.mds.cache[d].freeze = NoDir, "FreezeTreeTwice")
    IN Then(AuthPinOn(checked, d), LAMBDA x :
        LET tree == Walk(x.mds, d, LAMBDA y : x.mds.cache[y].freeze = NoDir)
        IN MaybeFinishFreeze([x EXCEPT !.mds.cache = Mark(@, tree, d, FALSE)], d))

(* Freezes d at the importer, where the subtree has no auth pins           *)
(* (CDir::_freeze_tree).                                                   *)
FreezeReplicaTree(t, d) ==
    LET tree == Region(t.mds, d)
        idle == \A x \in tree : t.mds.cache[x].freeze = NoDir
    IN Then(Check(t, idle, "FreezeReplicaTreeBusy"), LAMBDA x :
            [x EXCEPT !.mds.cache = Mark(@, tree, d, TRUE)])

(* Unfreezes a frozen or freezing subtree, and wakes its waiters           *)
(* (CDir::unfreeze_tree).                                                  *)
UnfreezeTree(t, d) ==
    LET m == t.mds
        before == m.cache[d]
        tree == Walk(m, d, LAMBDA y : m.cache[y].freeze = d)
        thawed == [t EXCEPT !.mds.cache = Mark(@, tree, NoDir, FALSE)]
        single == Check(thawed, before.dirAuth[1] = before.dirAuth[2], "UnfreezeTreeAuth")
        settled ==
            IF ~before.frozen
            THEN AuthUnpinOn([thawed EXCEPT
                    !.mds.waiting = SelectSeq(@, LAMBDA w : ~(w.on = "Frozen" /\ d \in w.dirs))], d)
            ELSE IF before.auth
            THEN AdjustSubtreeAuth(single, d, Sole(before.dirAuth[1]))
            ELSE thawed
        wake(x, y) == Wake(x, "Unfreeze", y)
    IN Then(Check(t, before.freeze = d, "UnfreezeTreeRoot"), LAMBDA x : FoldDown(wake, settled, tree))

(* The root of the freeze that covers d. Contexts wait there for d to      *)
(* unfreeze.                                                               *)
FreezeRoot(m, d) == m.cache[d].freeze
=============================================================================
