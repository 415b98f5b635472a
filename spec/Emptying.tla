------------------------------ MODULE Emptying ------------------------------
(***************************************************************************)
(* Empty subtrees. A rank that owns an empty dirfrag but not its inode     *)
(* exports the dirfrag to the inode's owner, bypassing the export queue.   *)
(* It does so at the end of the dirfrag's import, or when it trims its     *)
(* cache.                                                                  *)
(***************************************************************************)
EXTENDS Dispatching

LOCAL Home(m, d) == InodeAuthority(m, d)[1]

(* The reasons for which export_empty_import does not export a subtree. *)
LOCAL InodeIsMine(m, d) == IsInodeAuth(m, d)
LOCAL IsTheirs(m, d) == ~m.cache[d].auth
LOCAL HasItems(m, d) == ~IsEmpty(m, d)
LOCAL IsRoot(d) == d = Root

LOCAL Stays(m, d) ==
    \/ InodeIsMine(m, d) \/ IsTheirs(m, d) \/ IsFreezing(m, d) \/ IsFrozen(m, d)
    \/ HasItems(m, d) \/ IsRoot(d)

(* Whether the owner of d's inode is known, and d may be exported to it. *)
LOCAL MayGoHome(m, d) == Home(m, d) \in Ranks /\ MayExport(m, d, Home(m, d))

ExportEmptyImport(t, d) ==
    LET m == t.mds
        rooted == Check(t, IsSubtreeRoot(m, d), "ExportEmptyImportRoot")
        abroad == Check(rooted, Home(m, d) # m.rank, "ExportEmptyImportSelf")
    IN IF Stays(m, d) THEN rooted
       ELSE IF MayGoHome(m, d) THEN StartExport(abroad, d, Home(m, d)) ELSE abroad

(* Whether MDCache::trim exports d as an empty subtree. *)
MayTrimEmptyImport(m, d) ==
    /\ d \in Held(m)
    /\ IsSubtreeRoot(m, d)
    /\ ~Stays(m, d)
    /\ MayGoHome(m, d)
=============================================================================
