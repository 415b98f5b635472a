----------------------------- MODULE Scattering -----------------------------
(***************************************************************************)
(* The scatter locks of a directory's inode, filelock and nestlock. An     *)
(* export write-locks both. A lock that is in another state must first     *)
(* change, which needs an answer from other ranks, so an export in LOCKING *)
(* can wait for a rank that is neither exporter nor importer. The model    *)
(* has neither the states of a lock nor its messages: it records only      *)
(* whose answer is missing.                                                *)
(***************************************************************************)
EXTENDS Dispatching

(* The ranks whose answer a lock on the inode of d can need. The inode's   *)
(* authority asks the holders of replicas, and a holder asks the           *)
(* authority. The rank itself stands for its own clients and journal.      *)
LOCAL LockPeers(m, d) ==
    {m.rank} \cup IF IsInodeAuth(m, d) THEN DOMAIN m.cache[Parent[d]].replicas
                  ELSE {InodeAuthority(m, d)[1]}

LOCAL WithUnanswered(m, d, ranks) ==
    [m EXCEPT !.remoteRequests =
        WithOptionalField(@, "scatters", WithOptionalField(Scatters(m), d, ranks, {}), Empty)]

(***************************************************************************)
(* ScatterLock(r, d, p)      WHO: authority of a dirfrag                   *)
(* CEPH: Locker::wrlock_start, scatter_mix                                 *)
(* A scatter lock of d's inode cannot be write-locked until p has          *)
(* answered. Only an export that has yet to leave LOCKING waits for the    *)
(* answer.                                                                 *)
(***************************************************************************)
ScatterLock(r, d, p) ==
    LET m == mds[r]
    IN /\ SpendOptional("scatters")
       /\ ServesClients(r)
       /\ d # Root /\ d \in Held(m) /\ m.cache[d].auth
       /\ d \in DOMAIN m.exports => m.exports[d].state = "LOCKING"
       /\ p \in LockPeers(m, d) \ Unanswered(m, d)
       /\ Act(r, Begin(WithUnanswered(m, d, Unanswered(m, d) \cup {p})))

(***************************************************************************)
(* ScatterAcked(r, d, p)      WHO: exporter      LOCKING -> DISCOVERING    *)
(* CEPH: Locker::handle_file_lock, eval_gather                             *)
(* The answer of p arrives, or p has dropped its replica or rejoined.      *)
(* After the last answer, a waiting export is dispatched in the same step. *)
(***************************************************************************)
ScatterAcked(r, d, p) ==
    LET m == mds[r]
        rest == Unanswered(m, d) \ {p}
        noted == Begin(WithUnanswered(m, d, rest))
    IN /\ p \in Unanswered(m, d)
       /\ Act(r, IF rest = {} THEN FinishWaiters(noted, "Scatter", d) ELSE noted)
       /\ UNCHANGED budget
=============================================================================
