------------------------------ MODULE Snapshots -----------------------------
(***************************************************************************)
(* Snapshot updates. MMDSSnapUpdate goes to all ranks, not only to replica *)
(* holders. A migration warns and waits for replica holders only, so it    *)
(* can overtake an update that is in flight to any other rank. The model   *)
(* keeps no state for the snapshot itself.                                 *)
(***************************************************************************)
EXTENDS Freezing, Network, Repairing
LOCAL Msg == INSTANCE MdsMessages

LOCAL HasInodeAuthBit(m, d) == d # Root /\ d \in DOMAIN m.inodes /\ m.cache[Parent[d]].auth

(***************************************************************************)
(* SendSnapUpdate(r, d)      WHO: authority of an inode                    *)
(* CEPH: MDCache::send_snap_update                                         *)
(* A snapshot of d is durable. The rank notifies every other rank that has *)
(* reached resolve. The request holds an auth pin, so the inode is not     *)
(* frozen. Rank 0 agrees to a snapshot only when every rank has confirmed  *)
(* it, behind any resolve that it has sent, so the model makes no snapshot *)
(* before rank 0 has left resolve.                                         *)
(***************************************************************************)
SendSnapUpdate(r, d) ==
    LET m == mds[r]
        update == Msg!MMDSSnapUpdate(d)
    IN /\ SpendOptional("snapshots")
       /\ ServesClients(r)
       /\ HasInodeAuthBit(m, d)
       /\ ~IsFrozen(m, Parent[d])
       /\ m.map.state[RootRank] \in AtLeastReconnect
       /\ Act(r, SendAll(Begin(m), {q \in Ranks \ {r} : m.map.state[q] \in AtLeastResolve}, update))

(***************************************************************************)
(* HandleSnapUpdate(r, p)      WHO: any rank                               *)
(* CEPH: MDCache::handle_snap_update                                       *)
(* The rank updates the inode if it is cached. Nautilus asserts that the   *)
(* inode is a replica.                                                     *)
(***************************************************************************)
LOCAL HandleUpdate(t, from, message) ==
    Check(t, IgnoreLateSnapUpdate \/ ~HasInodeAuthBit(t.mds, message.dir), "HandleSnapUpdateAuth")

HandleSnapUpdate(r, p) == /\ Receive(r, p, "MMDSSnapUpdate", HandleUpdate)
=============================================================================
