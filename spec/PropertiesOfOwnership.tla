----------------------- MODULE PropertiesOfOwnership ------------------------
(***************************************************************************)
(* Each dirfrag has one owner, in the caches and in the journals. This is  *)
(* the main guarantee of the protocol.                                     *)
(***************************************************************************)
EXTENDS Owing
LOCAL INSTANCE PropertyPhases

(* The ranks that serve. A recovering rank does not know its subtrees yet. *)
LOCAL Up_ == {r \in Ranks : ~mds[r].halted /\ State(mds[r]) \in Serving}

(* At most one rank considers itself the sole authority of a dirfrag.      *)
(* Without it: two servers answer for one directory.                       *)
SingleOwnerInv ==
    \A d \in Dirs : Cardinality({r \in Up_ : d \in Held(mds[r]) /\ AuthorityOf(mds[r], d) = Sole(r)}) <= 1

(* At most one rank has the auth bit of a dirfrag that it has not frozen.  *)
(* Without it: two servers change one directory.                           *)
SingleWriterInv ==
    \A d \in Dirs :
        Cardinality({r \in Up_ : d \in Held(mds[r]) /\ mds[r].cache[d].auth /\ ~IsFrozen(mds[r], d)}) <= 1

(* Every dirfrag is in the durable journal of some rank.                   *)
(* Without it: after a crash of all ranks nobody owns the directory.       *)
DurableOwnerInv == \A d \in Dirs : \E r \in Ranks : d \in DOMAIN mds[r].durable

(* The durable journal of at most one rank says that it owns a dirfrag     *)
(* unambiguously.                                                          *)
(* Without it: after a crash of all ranks two servers claim the directory. *)
SingleDurableOwnerInv ==
    \A d \in Dirs :
        Cardinality({r \in Ranks : d \in DOMAIN mds[r].durable /\ mds[r].durable[d] = "owned"}) <= 1

(* The pair of a dirfrag names a rank first exactly if that rank's         *)
(* journal, with all submitted entries, says that it owns the dirfrag; and *)
(* the journal calls the dirfrag ambiguous exactly while an import of it   *)
(* is in progress.                                                         *)
(* Without it: a rank recovers with other subtrees than it had.            *)
JournalAuthInv ==
    \A r \in Up_ :
        LET m == mds[r]
            replayed == Replayed(m).durable
            mine == {d \in Held(m) : AuthorityOf(m, d)[1] = r}
            doubtful == {d \in mine : SubtreeRoot(m, d) \in ImportsOf(m, Journaled) \cup DOMAIN m.ambiguousImports}
        IN /\ DOMAIN replayed = mine
           /\ \A d \in mine : replayed[d] = (IF d \in doubtful THEN "ambiguous" ELSE "owned")

(* The owner of each dirfrag by the durable journals alone. "owned" takes  *)
(* precedence over "ambiguous", and the lower rank over the higher;        *)
(* SingleDurableOwnerInv excludes two that own it.                         *)
LOCAL Claims(d, what) ==
    {r \in Ranks : d \in DOMAIN mds[r].durable /\ mds[r].durable[d] = what}

OwnerByJournal ==
    [d \in Dirs |->
        LET sure == Claims(d, "owned")
            unsure == Claims(d, "ambiguous")
        IN IF sure # {} THEN CHOOSE r \in sure : \A q \in sure : r <= q
           ELSE IF unsure # {} THEN CHOOSE r \in unsure : \A q \in unsure : r <= q
           ELSE NoRank]

LOCAL O == INSTANCE Ownership WITH owner <- OwnerByJournal

(* Migration refines Ownership: at any time the durable journals name an   *)
(* owner of every dirfrag, and a tree changes hands in one step. That they *)
(* name only one is SingleDurableOwnerInv.                                 *)
(* Without it: there is a moment at which a crash loses a directory.       *)
OwnershipProp == O!Spec
=============================================================================
