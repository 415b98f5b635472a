------------------------------ MODULE Snapshots -----------------------------
(***************************************************************************)
(* The news of a snapshot goes to all ranks, not only to the holders of a  *)
(* replica. A migration warns only those, and waits for their answers; so  *)
(* it can overtake the news on its way to any other rank. The model keeps  *)
(* nothing of the snapshot itself.                                         *)
(***************************************************************************)
EXTENDS Freezing, Network, Repairing

LOCAL HasInodeAuthBit(m, d) == d # Root /\ d \in DOMAIN m.inodes /\ m.cache[Parent[d]].auth

(***************************************************************************)
(* SendSnapUpdate(r, d)      WHO: authority of an inode                    *)
(* CEPH: MDCache::send_snap_update                                         *)
(* A snapshot of d is durable. The rank tells every other rank that is in  *)
(* resolve or further. The request has a pin, so the inode is not frozen.  *)
(***************************************************************************)
SendSnapUpdate(r, d) ==
    LET m == mds[r]
        update == [type |-> "MMDSSnapUpdate", epoch |-> 0, sender |-> 0, receiver |-> 0, dir |-> d]
    IN /\ SpendOptional("snapshots")
       /\ ServesClients(r)
       /\ HasInodeAuthBit(m, d)
       /\ ~IsFrozen(m, Parent[d])
       /\ Act(r, SendAll(Begin(m), {q \in Ranks \ {r} : m.map.state[q] \in AtLeastResolve}, update))

(***************************************************************************)
(* HandleSnapUpdate(r, p)      WHO: any rank                               *)
(* CEPH: MDCache::handle_snap_update                                       *)
(* The rank updates the inode if it has it. In Nautilus it asserts that    *)
(* this is a replica.                                                      *)
(***************************************************************************)
LOCAL HandleUpdate(t, from, message) ==
    Check(t, IgnoreLateSnapUpdate \/ ~HasInodeAuthBit(t.mds, message.dir), "HandleSnapUpdateAuth")

HandleSnapUpdate(r, p) == /\ Receive(r, p, "MMDSSnapUpdate", HandleUpdate)
=============================================================================
