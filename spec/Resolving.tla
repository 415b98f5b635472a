----------------------------- MODULE Resolving ------------------------------
(***************************************************************************)
(* The recovery state resolve, which settles the owner of each subtree     *)
(* after a failure (MDCache). A recovering rank learns the subtrees of all *)
(* other ranks, and keeps each of its ambiguous imports that no other rank *)
(* claims. A surviving importer that waits for MExportDirFinish learns     *)
(* whether the exporter still owns the subtree.                            *)
(***************************************************************************)
EXTENDS Taking, Rejoining

(* Settles the ambiguous import of d at a rank in resolve: the import      *)
(* succeeds unless another rank claims d.                                  *)
LOCAL DisambiguateMyImport(t, d) ==
    LET m == t.mds
        bounds == m.ambiguousImports[d]
        erased == [t EXCEPT !.mds.ambiguousImports = Drop(@, {d})]
        entry(success) == [kind |-> "EImportFinish", dir |-> d, bounds |-> bounds, success |-> success]
        lost == Check(Submit(erased, entry(FALSE)), AuthorityOf(m, d)[1] # m.rank, "DisambiguateMyImportsOwner")
        mine == AdjustBoundedSubtreeAuth(erased, d, bounds \cap Held(m), Sole(m.rank))
    IN IF d \notin Held(m) THEN Check(t, FALSE, "DisambiguateMyImportsDir")
       ELSE IF AuthorityOf(m, d) # <<m.rank, m.rank>> THEN lost
       ELSE Submit(TrySubtreeMerge(mine, d), entry(TRUE))

DisambiguateMyImports(t) ==
    LET decided == FoldDown(DisambiguateMyImport, t, DOMAIN t.mds.ambiguousImports)
        single(m) == \A d \in Held(m) : ~IsAmbiguous(m.cache[d].dirAuth)
    IN Check(decided, single(decided.mds), "DisambiguateMyImportsAmbiguous")

(* Recomputes the auth bits, and drops the replicas that this rank's       *)
(* subtrees do not need (MDCache::recalc_auth_bits, trim_non_auth). A rank *)
(* without subtrees keeps only the root's inode.                           *)
LOCAL RecalcAuthBits(t) ==
    LET m == t.mds
        own == {d \in Held(m) : AuthorityOf(m, d)[1] = m.rank}
        inside == {d \in Dirs \ {Root} : Parent[d] \in own}
        kept == inside \cup UNION {Path[d] : d \in own}
        gone == Dirs \ kept
    IN [t EXCEPT !.mds.cache = TLCEval([d \in DOMAIN @ \ gone |-> [@[d] EXCEPT !.auth = d \in own]]),
                 !.mds.inodes = Drop(@, gone \ {Root})]

(* Continues the recovery once no resolve is missing                       *)
(* (MDCache::maybe_resolve_finish).                                        *)
MaybeResolveFinish(t) ==
    LET m == t.mds
        known == Check(t, m.ambiguousImports = Empty, "DisambiguateMyImports")
        decided == DisambiguateMyImports(DisambiguateOtherImports(t))
    IN IF m.recovery.resolveGather # {} THEN t
       ELSE IF State(m) = "resolve" THEN AfterResolve(RecalcAuthBits(decided))
       ELSE MaybeSendPendingRejoins(known)

---------------------------------------------------------------------------
(***************************************************************************)
(* HandleResolve(r, p)      WHO: any rank                                  *)
(* CEPH: MDCache::handle_resolve                                           *)
(* Rank p declares its subtrees. A surviving rank aborts its ambiguous     *)
(* import from p if p claims the subtree, and finishes the import          *)
(* otherwise. The receiver also records the other claims of p.             *)
(***************************************************************************)
LOCAL Claimed(m, d, subtrees) ==
    \E base \in DOMAIN subtrees \cap Held(m) :
        base \in Path[d] /\ subtrees[base] \cap Path[d] = {}

(* Asserts that a resolve claims all of an import or none of it, since the *)
(* import's root decides for all of it (repair KeepOwnSubtrees).           *)
LOCAL CheckWholeClaim(t, d, subtrees) ==
    LET whole == \A x \in Region(t.mds, d) : Claimed(t.mds, x, subtrees) = Claimed(t.mds, d, subtrees)
    IN Check(t, "KeepOwnSubtrees" \in Repairs => whole, "HandleResolvePartialClaim")

(* Gives up a replayed import that the sender claims. Without the repair   *)
(* KeepOwnSubtrees, this is a side effect of recording the claim.          *)
LOCAL GiveUpIfClaimed(t, d, from, subtrees) ==
    LET checked == CheckWholeClaim(t, d, subtrees)
    IN IF t.mds.cache[d].dirAuth[1] # t.mds.rank THEN t
       ELSE IF Claimed(t.mds, d, subtrees) THEN AdjustSubtreeAuth(checked, d, Sole(from)) ELSE checked

LOCAL ResolveImport(t, d, subtrees) ==
    LET m == t.mds
        known == Check(Check(t, d \in Held(m), "HandleResolveDir"),
                       m.imports[d].state = "ACKING", "HandleResolveState")
        erased == Then(CheckWholeClaim(known, d, subtrees), LAMBDA x :
                    [x EXCEPT !.mds.ambiguousImports = Drop(@, {d})])
    IN Then(erased, LAMBDA x :
            IF Claimed(m, d, subtrees) THEN ImportReverse(x, d) ELSE ImportFinish(x, d, TRUE, TRUE))

LOCAL ResolveImports(t, from, subtrees) ==
    LET resolve(x, d) ==
            Then(x, LAMBDA y :
                IF d \notin DOMAIN y.mds.imports THEN y
                ELSE IF y.mds.imports[d].peer # from THEN y
                ELSE ResolveImport(y, d, subtrees))
        giveUp(x, d) == Then(x, LAMBDA y : GiveUpIfClaimed(y, d, from, subtrees))
    IN IF State(t.mds) \in Serving THEN FoldDown(resolve, t, DOMAIN t.mds.ambiguousImports)
       ELSE IF "KeepOwnSubtrees" \in Repairs THEN FoldDown(giveUp, t, DOMAIN t.mds.ambiguousImports)
       ELSE t

LOCAL NoteClaims(t, from, subtrees) ==
    LET claim(x, d) == Then(x, LAMBDA y : IF d \in Held(y.mds) THEN AcceptHearsay(y, d, subtrees[d], Sole(from)) ELSE y)
    IN FoldDown(claim, t, DOMAIN subtrees)

LOCAL NoteAmbiguousImports(t, from, imports) ==
    LET others == t.mds.recovery.otherAmbiguousImports
        already == IF from \in DOMAIN others THEN others[from] ELSE Empty
        more == TLCEval([d \in DOMAIN already \cup DOMAIN imports |->
                    IF d \in DOMAIN imports THEN imports[d] ELSE already[d]])
    IN IF imports = Empty THEN t
       ELSE [t EXCEPT !.mds.recovery.otherAmbiguousImports = Put(@, from, more)]

HandleResolveMessage(t, from, message) ==
    LET resolved == ResolveImports(t, from, message.subtrees)
        claimed == NoteClaims(resolved, from, message.subtrees)
        noted == NoteAmbiguousImports(claimed, from, message.ambiguousImports)
        gathered == Then(noted, LAMBDA x : [x EXCEPT !.mds.recovery.resolveGather = @ \ {from}])
    IN IF State(t.mds) \in {"starting", "replay"} THEN t ELSE MaybeResolveFinish(gathered)

HandleResolve(r, p) == /\ Receive(r, p, "MMDSResolve", HandleResolveMessage)
=============================================================================
