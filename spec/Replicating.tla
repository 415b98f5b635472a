---------------------------- MODULE Replicating -----------------------------
(***************************************************************************)
(* Replicas that no migration has asked for. A client's request, or a rank *)
(* that has just started, looks up a path. A new directory is sent to the  *)
(* ranks that have looked for its name.                                    *)
(***************************************************************************)
EXTENDS Discovery
LOCAL Msg == INSTANCE MdsMessages

LOCAL LookUp(d) == [kind |-> "EndLookUp", dir |-> d]

(***************************************************************************)
(* LookUpInode(r, d), LookUpDirfrag(r, d)      WHO: any serving rank       *)
(* CEPH: MDCache::path_traverse, open_remote_dirfrag                       *)
(* The rank asks for the first missing part of the path to d's inode, or   *)
(* for the dirfrag d. It sends no discover if it already waits for that    *)
(* replica, so a look-up and an import can share one discover.             *)
(***************************************************************************)
LookUpInode(r, d) ==
    LET m == mds[r]
    IN /\ SpendOptional("lookups")
       /\ ServesClients(r) /\ ~IsCapped(m)
       /\ d \notin DOMAIN m.inodes
       /\ Act(r, PathTraverse(Begin(m), d, LookUp(d)))

LookUpDirfrag(r, d) ==
    LET m == mds[r]
    IN /\ SpendOptional("lookups")
       /\ ServesClients(r) /\ ~IsCapped(m)
       /\ d \in DOMAIN m.inodes /\ d \notin Held(m)
       /\ Act(r, OpenRemoteDirfrags(Begin(m), {d}, LookUp(d)))

(***************************************************************************)
(* EndLookUp(r)      WHO: requester                                        *)
(* CEPH: C_MDS_RetryRequest                                                *)
(* The wait of a look-up is over. A request that needs more of its path is *)
(* another look-up.                                                        *)
(***************************************************************************)
EndLookUp(r) == /\ RunContext(r, "EndLookUp", LAMBDA t, c : t)

---------------------------------------------------------------------------
(* Whether d could have just been created: the rank owns it and its inode, *)
(* and neither exports nor replicates it. The tree is constant, so d is in *)
(* the cache before its mkdir too.                                         *)
LOCAL IsNew(m, d) ==
    /\ d \in Held(m) /\ m.cache[d].auth /\ ~IsSubtreeRoot(m, d)
    /\ m.cache[d].replicas = Empty /\ d \notin DOMAIN m.exports

(***************************************************************************)
(* SendDentryLink(r, d, p)      WHO: authority of an inode                 *)
(* CEPH: MDCache::send_dentry_link                                         *)
(* The mkdir of d is durable. The rank sends the inode to p, which has     *)
(* looked for the name before and so holds the parent. The request holds   *)
(* an auth pin, so the parent is not frozen.                               *)
(***************************************************************************)
SendDentryLink(r, d, p) ==
    LET m == mds[r]
        link == Msg!MDentryLink(d)
    IN /\ SpendOptional("mkdirs")
       /\ ServesClients(r)
       /\ IsNew(m, d)
       /\ ~IsFrozen(m, Parent[d])
       /\ p \in DOMAIN m.cache[Parent[d]].replicas
       /\ m.map.state[p] \in Serving
       /\ Act(r, Send(Begin(m), p, link))

(***************************************************************************)
(* HandleDentryLink(r, p)      WHO: holder of a replica                    *)
(* CEPH: MDCache::handle_dentry_link                                       *)
(* The rank adds a replica of the new inode. In Ceph it holds a locked     *)
(* dentry without an inode, so it neither trims the parent nor asks for    *)
(* the name. The model has no such dentries, and ignores the message in    *)
(* these two cases.                                                        *)
(***************************************************************************)
LOCAL HandleLink(t, from, message) ==
    LET d == message.dir
    IN IF Parent[d] \in Held(t.mds) /\ ~Waits(t.mds, "Dentry", d) THEN AddReplicaInode(t, d) ELSE t

HandleDentryLink(r, p) == /\ Receive(r, p, "MDentryLink", HandleLink)
=============================================================================
