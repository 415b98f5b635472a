----------------------- MODULE PropertiesOfOwnership ------------------------
(***************************************************************************)
(* Each dirfrag has one owner, in the caches and in the journals. This is  *)
(* the main guarantee of the protocol. README.md says on which models the  *)
(* two refinements are checked.                                            *)
(***************************************************************************)
EXTENDS Owing
LOCAL INSTANCE PropertyPhases

(* At most one rank considers itself the sole authority of a dirfrag.      *)
(* Without it: two servers answer for one directory.                       *)
SingleOwnerInv ==
    \A d \in Dirs :
        Cardinality({r \in Servers(mds) : d \in Held(mds[r]) /\ AuthorityOf(mds[r], d) = Sole(r)}) <= 1

(* At most one rank may change a dirfrag. A rank may do so if it has the   *)
(* auth bit and has not frozen the dirfrag.                                *)
(* Without it: two servers change one directory.                           *)
SingleWriterInv ==
    \A d \in Dirs :
        Cardinality({r \in Servers(mds) :
                        d \in Held(mds[r]) /\ mds[r].cache[d].auth /\ ~IsFrozen(mds[r], d)}) <= 1

(* Every dirfrag is in the durable journal of some rank.                   *)
(* Without it: after a crash of all ranks nobody owns the directory.       *)
DurableOwnerInv == \A d \in Dirs : \E r \in Ranks : d \in DOMAIN mds[r].durable

(* At most one rank's durable journal says that the rank owns a dirfrag    *)
(* unambiguously.                                                          *)
(* Without it: after a crash of all ranks two servers claim the directory. *)
SingleDurableOwnerInv ==
    \A d \in Dirs :
        Cardinality({r \in Ranks : d \in DOMAIN mds[r].durable /\ mds[r].durable[d] = "owned"}) <= 1

LOCAL Claims(d, what) ==
    {r \in Ranks : d \in DOMAIN mds[r].durable /\ mds[r].durable[d] = what}

(* If no durable journal owns a dirfrag unambiguously, at most one has an  *)
(* ambiguous import of it.                                                 *)
(* Without it: after a crash both importers give the directory up, or the  *)
(* one with the older copy keeps it.                                       *)
SingleCandidateInv == \A d \in Dirs : Claims(d, "owned") = {} => Cardinality(Claims(d, "ambiguous")) <= 1

(* A rank's cache agrees with its journal, including entries that are not  *)
(* durable yet. The journal has exactly the dirfrags whose authority pair  *)
(* names the rank first, and marks one as ambiguous exactly while its      *)
(* import is in progress.                                                  *)
(* Without it: a rank recovers with different subtrees than it had.        *)
JournalAuthInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            replayed == Replayed(m).durable
            mine == {d \in Held(m) : AuthorityOf(m, d)[1] = r}
            doubtful == {d \in mine : SubtreeRoot(m, d) \in ImportsOf(m, Journaled) \cup DOMAIN m.ambiguousImports}
        IN /\ DOMAIN replayed = mine
           /\ \A d \in mine : replayed[d] = (IF d \in doubtful THEN "ambiguous" ELSE "owned")

(* The owner of each dirfrag according to the durable journals alone.      *)
(* "owned" takes precedence over "ambiguous". Two equal claims name no     *)
(* owner.                                                                  *)
OwnerByJournal ==
    [d \in Dirs |->
        LET claims == IF Claims(d, "owned") # {} THEN Claims(d, "owned") ELSE Claims(d, "ambiguous")
        IN IF Cardinality(claims) = 1 THEN CHOOSE r \in claims : TRUE ELSE NoRank]

LOCAL O == INSTANCE Ownership WITH owner <- OwnerByJournal

(* Migration refines Ownership: the durable journals always name exactly   *)
(* one owner of every dirfrag, and a subtree changes its owner in one      *)
(* step.                                                                   *)
(* Without it: a crash at the wrong moment loses a directory.              *)
OwnershipProp == O!Spec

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
