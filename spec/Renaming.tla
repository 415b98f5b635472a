------------------------------ MODULE Renaming ------------------------------
(***************************************************************************)
(* The path of a cancelled export changes before the importer knows of the *)
(* cancel. An export's locks prevent renaming, removing, splitting or      *)
(* merging any directory on its path, but the exporter releases them as    *)
(* soon as it cancels.                                                     *)
(*                                                                         *)
(* The model's tree does not change: a change is modelled only if a rank   *)
(* aborts because of it. Other operations may still hold locks on the path *)
(* in such a state. They eventually release them, though, and the message  *)
(* that this rank has yet to handle may be delayed for longer.             *)
(***************************************************************************)
EXTENDS Importing, Exporting

(***************************************************************************)
(* FailExportDiscover(r, p)      WHO: importer                             *)
(* CEPH: handle_export_discover, MDCache::path_traverse                    *)
(* The importer is still looking up the inode when the path has changed.   *)
(* The owner of the next directory on the path reports that, while the     *)
(* cancel is in flight. If that owner is the exporter itself, its cancel   *)
(* arrives first.                                                          *)
(***************************************************************************)
LOCAL FailDiscover(t, from, message) ==
    ImportReverseDiscovering(Check(t, AwaitCancel, "HandleExportDiscoverPath"), message.dir)

FailExportDiscover(r, p) ==
    LET m == mds[r]
        cancel == Head(net[p][r])
        owner == GapAuthority(m, cancel.dir)
    IN /\ Tree.settings.renames
       /\ net[p][r] # <<>> /\ cancel.type = "MExportDirCancel"
       /\ Attempt(m, cancel.dir, p, cancel) /\ m.imports[cancel.dir].state = "DISCOVERING"
       /\ cancel.dir \notin DOMAIN m.inodes
       /\ p \notin {owner[1], owner[2]}
       /\ Receive(r, p, "MExportDirCancel", FailDiscover)

(***************************************************************************)
(* HandleAckAfterSplit(r, p)      WHO: exporter                            *)
(* CEPH: handle_export_discover_ack, handle_export_prep_ack,               *)
(* MDCache::dispatch_fragment_dir                                          *)
(* The exporter has cancelled, and has split the dirfrag or merged it with *)
(* others. The importer's ack then names a dirfrag that no longer exists.  *)
(* A split waits for the lock of the inode, so the ack can be that late    *)
(* only if the lock needs no message that is behind the ack.               *)
(***************************************************************************)
LOCAL AckAfterSplit(t, from, message) ==
    Check(t, IgnoreAckForMissingDir, IF message.type = "MExportDirPrepAck" THEN "HandleExportPrepAckDir"
                                     ELSE "HandleExportDiscoverAckDir")

(* Whether m may split or merge the dirfrag d (MDCache::can_fragment). *)
LOCAL MaySplit(m, d) ==
    /\ d \in Held(m) /\ CanAuthPin(m, d) /\ d \notin DOMAIN m.exports
    /\ ~m.readonly /\ ~Degraded(m)

(* Whether m can lock the inode of d for a split while it leaves p's       *)
(* messages unread. The inode's authority grants the lock once every       *)
(* replica holder has answered, so m must need no message from p for it. A *)
(* rank that holds the inode also holds its parent dirfrag.                *)
LOCAL LocksWithout(m, d, p) ==
    LET owner == InodeAuthority(m, d)
    IN p \notin {owner[1], owner[2]} \cup DOMAIN m.cache[Parent[d]].replicas

HandleAckAfterSplit(r, p) ==
    /\ Tree.settings.renames
    /\ net[p][r] # <<>> /\ Head(net[p][r]).type \in {"MExportDirDiscoverAck", "MExportDirPrepAck"}
    /\ MaySplit(mds[r], Head(net[p][r]).dir)
    /\ LocksWithout(mds[r], Head(net[p][r]).dir, p)
    /\ Receive(r, p, Head(net[p][r]).type, AckAfterSplit)
=============================================================================
