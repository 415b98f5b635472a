---------------------------- MODULE MdsMessages -----------------------------
(***************************************************************************)
(* Every message of the protocol, with its fields. `dir` is the dirfrag    *)
(* concerned, and `tid` the number of an export's attempt. Module          *)
(* MigrationTypes has the type of each field.                              *)
(*                                                                         *)
(* Other modules use LOCAL INSTANCE, so that these names stay free in a    *)
(* user's module that extends the spec. This module declares no variable   *)
(* or constant, so TLC has nothing to substitute.                          *)
(***************************************************************************)
LOCAL INSTANCE TLC

(* A message between ranks also has the epoch of the sender's map, and the *)
(* incarnations of its sender and receiver. Send and Reply, in module      *)
(* Step, set them.                                                         *)
LOCAL Unstamped(message) == message @@ [epoch |-> 0, sender |-> 0, receiver |-> 0]

---------------------------------------------------------------------------
(* A migration. Module Migration shows the order of these messages. *)

(* The exporter offers a subtree, and the importer accepts or declines. *)
MExportDirDiscover(dir, tid) == Unstamped([type |-> "MExportDirDiscover", dir |-> dir, tid |-> tid])
MExportDirDiscoverAck(dir, tid, success) ==
    Unstamped([type |-> "MExportDirDiscoverAck", dir |-> dir, tid |-> tid, success |-> success])

(* The exporter sends a replica of the root, with its nonce. `trace` has   *)
(* the nonces of the dirfrags between the root and the bounds.             *)
MExportDirPrep(dir, tid, bounds, bystanders, nonce, trace) ==
    Unstamped([type |-> "MExportDirPrep", dir |-> dir, tid |-> tid, bounds |-> bounds,
               bystanders |-> bystanders, nonce |-> nonce, trace |-> trace])
MExportDirPrepAck(dir, tid, success) ==
    Unstamped([type |-> "MExportDirPrepAck", dir |-> dir, tid |-> tid, success |-> success])

(* A bystander learns that the subtree's authority pair changes. *)
MExportDirNotify(dir, tid, wantsAck, oldAuth, newAuth, bounds) ==
    Unstamped([type |-> "MExportDirNotify", dir |-> dir, tid |-> tid, wantsAck |-> wantsAck,
               oldAuth |-> oldAuth, newAuth |-> newAuth, bounds |-> bounds])
MExportDirNotifyAck(dir, tid, newAuth) ==
    Unstamped([type |-> "MExportDirNotifyAck", dir |-> dir, tid |-> tid, newAuth |-> newAuth])

(* The data: each dirfrag's replica map, the empty dirfrags, and the caps. *)
(* The ack has the importer's new caps.                                    *)
MExportDir(dir, tid, bounds, replicas, empty, caps) ==
    Unstamped([type |-> "MExportDir", dir |-> dir, tid |-> tid, bounds |-> bounds,
               replicas |-> replicas, empty |-> empty, caps |-> caps])
MExportDirAck(dir, tid, imported) ==
    Unstamped([type |-> "MExportDirAck", dir |-> dir, tid |-> tid, imported |-> imported])

(* The export is durable; `last` is whether all bystanders know that. *)
MExportDirFinish(dir, tid, last) ==
    Unstamped([type |-> "MExportDirFinish", dir |-> dir, tid |-> tid, last |-> last])

(* The exporter has cancelled. *)
MExportDirCancel(dir, tid) == Unstamped([type |-> "MExportDirCancel", dir |-> dir, tid |-> tid])

---------------------------------------------------------------------------
(* Auth pins at other ranks. *)

(* An export asks for auth pins on the inodes `wants`, and releases them. *)
MMDSExportAuthPin(dir, tid, wants) ==
    Unstamped([type |-> "MMDSExportAuthPin", dir |-> dir, tid |-> tid, wants |-> wants])
MMDSExportAuthPinAck(dir, tid, pinned, wouldblock, readonly) ==
    Unstamped([type |-> "MMDSExportAuthPinAck", dir |-> dir, tid |-> tid, pinned |-> pinned,
               wouldblock |-> wouldblock, readonly |-> readonly])
MMDSExportRequestFinish(dir, tid) ==
    Unstamped([type |-> "MMDSExportRequestFinish", dir |-> dir, tid |-> tid])

(* A request that works in `dir` asks for an auth pin on `want`. *)
MMDSSlaveAuthPin(dir, want) == Unstamped([type |-> "MMDSSlaveAuthPin", dir |-> dir, want |-> want])
MMDSSlaveAuthPinAck(dir, want) ==
    Unstamped([type |-> "MMDSSlaveAuthPinAck", dir |-> dir, want |-> want])

---------------------------------------------------------------------------
(* Replicas. *)

(* A rank asks for the path from `base` to `want`. The reply has replicas, *)
(* or a hint at their owner, or an error.                                  *)
MDiscover(base, wantsBaseDir, want) ==
    Unstamped([type |-> "MDiscover", base |-> base, wantsBaseDir |-> wantsBaseDir, want |-> want])
MDiscoverReply(base, wantsBaseDir, want, dirs, inodes, hint, error) ==
    Unstamped([type |-> "MDiscoverReply", base |-> base, wantsBaseDir |-> wantsBaseDir,
               want |-> want, dirs |-> dirs, inodes |-> inodes, hint |-> hint, error |-> error])

(* A rank has dropped its replica of `dir`, in the subtree `container`. *)
MCacheExpire(container, dir, nonce) ==
    Unstamped([type |-> "MCacheExpire", container |-> container, dir |-> dir, nonce |-> nonce])

(* The owner announces a new directory, or a snapshot. *)
MDentryLink(dir) == Unstamped([type |-> "MDentryLink", dir |-> dir])
MMDSSnapUpdate(dir) == Unstamped([type |-> "MMDSSnapUpdate", dir |-> dir])

---------------------------------------------------------------------------
(* Caps that a replica holder has issued. *)

(* The authority asks for them, receives them, and lists the clients that  *)
(* the holder must notify.                                                 *)
MGatherCaps(dir) == Unstamped([type |-> "MGatherCaps", dir |-> dir])
MExportCaps(dir, caps) == Unstamped([type |-> "MExportCaps", dir |-> dir, caps |-> caps])
MExportCapsAck(dir, imported, capIds) ==
    Unstamped([type |-> "MExportCapsAck", dir |-> dir, imported |-> imported, capIds |-> capIds])

---------------------------------------------------------------------------
(* Recovery. *)

(* A rank declares its subtrees and its ambiguous imports, with their      *)
(* bounds.                                                                 *)
MMDSResolve(subtrees, ambiguousImports) ==
    Unstamped([type |-> "MMDSResolve", subtrees |-> subtrees,
               ambiguousImports |-> ambiguousImports])

(* A rank asks rank 0 for the snapshot table. *)
MMDSTableQuery == Unstamped([type |-> "MMDSTableQuery"])
MMDSTableQueryReply == Unstamped([type |-> "MMDSTableQueryReply"])

(* A recovering rank looks for the owner of a reconnected cap's file. *)
MMDSOpenIno(dir) == Unstamped([type |-> "MMDSOpenIno", dir |-> dir])
MMDSOpenInoReply(dir, found, hint) ==
    Unstamped([type |-> "MMDSOpenInoReply", dir |-> dir, found |-> found, hint |-> hint])

(* A rank declares its replicas and reconnected caps to their owner. A     *)
(* survivor's rejoin is `strong`, and has nonces.                          *)
MMDSCacheRejoin(strong, dirs, caps) ==
    Unstamped([type |-> "MMDSCacheRejoin", strong |-> strong, dirs |-> dirs, caps |-> caps])
MMDSCacheRejoinAck(dirs, imported) ==
    Unstamped([type |-> "MMDSCacheRejoinAck", dirs |-> dirs, imported |-> imported])

---------------------------------------------------------------------------
(* From a rank to a client. *)

(* The session is open or closed. Reef may add the field `seq` to the      *)
(* first.                                                                  *)
SessionOpen == [type |-> "SessionOpen"]
SessionClose == [type |-> "SessionClose"]

(* The client must connect (repair InviteClient). It stands for the map. *)
Invite == [type |-> "Invite"]

(* The client must acknowledge the first `seq` cap messages. *)
FlushMsg(seq) == [type |-> "FlushMsg", seq |-> seq]

(* A cap has moved to or from `peer`, or its permissions have changed. *)
CapExport(dir, capId, mseq, peer) ==
    [type |-> "CapExport", dir |-> dir, capId |-> capId, mseq |-> mseq, peer |-> peer]
CapImport(dir, capId, seq, mseq, peer, release) ==
    [type |-> "CapImport", dir |-> dir, capId |-> capId, seq |-> seq, mseq |-> mseq, peer |-> peer,
     release |-> release]
CapGrant(dir, seq) == [type |-> "CapGrant", dir |-> dir, seq |-> seq]

(* A new incarnation waits for the client. In Ceph, a map says so. *)
Reconnect(instance) == [type |-> "Reconnect", instance |-> instance]

---------------------------------------------------------------------------
(* From a client to a rank. *)

(* The client has a new connection. *)
Accept == [type |-> "Accept"]

(* The client opens or closes its session, or acknowledges a flush. *)
RequestOpen == [type |-> "RequestOpen"]
RequestClose(seq) == [type |-> "RequestClose", seq |-> seq]
FlushMsgAck(seq) == [type |-> "FlushMsgAck", seq |-> seq]

(* The client gives up a cap. *)
CapRelease(dir, capId, seq) == [type |-> "CapRelease", dir |-> dir, capId |-> capId, seq |-> seq]

(* The client lists its caps for a new incarnation, or has no session. *)
ClientReconnect(caps) == [type |-> "ClientReconnect", caps |-> caps]
Silence == [type |-> "Silence"]
=============================================================================
