---------------------------- MODULE Dispatching -----------------------------
(***************************************************************************)
(* The exporter from LOCKING to DISCOVERING: starting an export, as a      *)
(* whole or in parts, and waiting for its locks and auth pins. The entry   *)
(* point for cancelling is also here, since a queued export may begin in   *)
(* the same step.                                                          *)
(*                                                                         *)
(* The fields of an export's entry depend on its phase:                    *)
(*   peer, tid      the importer, and the number of this attempt; always   *)
(*   pins           the dirfrags that its request or its locks auth-pin    *)
(*   remote         the auth pins of its request at other ranks; in        *)
(*                  LOCKING and DISCOVERING                                *)
(*   remoteWaiters  whether a request of another rank waits for the        *)
(*                  freeze; in DISCOVERING and FREEZING                    *)
(*   warningAckWaiting, notifyAckWaiting                                   *)
(*                  the ranks whose ack is missing; from PREPPING on       *)
(***************************************************************************)
EXTENDS Cancelling, Repairing, KillPoints
LOCAL Msg == INSTANCE MdsMessages

RECURSIVE DispatchExport(_, _)
RECURSIVE ExportTryCancel(_, _, _)
RECURSIVE DoQueuedExports(_)

Export(t, d, entry) == [t EXCEPT !.mds.exports = Put(@, d, entry)]

(* The inodes that the export of d locks: the inodes on its path, and      *)
(* those of its bounds.                                                    *)
LOCAL LockSet(m, d) == (Path[d] \ {Root}) \cup Bounds(m, d)
Blocked(m, d) == LockSet(m, d) \cap DOMAIN m.locked

(* The locked inodes that need an auth pin. Reef pins only the inode of d, *)
(* and tries the other locks without pins.                                 *)
LOCAL MustPin(m, d) == IF Reef THEN {d} ELSE LockSet(m, d)

(* The dirfrags that the export's request must auth-pin locally: the       *)
(* parents of those inodes, if this rank owns them.                        *)
LOCAL PinSet(m, d) == {p \in {Parent[x] : x \in MustPin(m, d)} : m.cache[p].auth}

(* The first busy lock that Reef tries without a pin. It tries the bounds, *)
(* and then the ancestors from d upwards.                                  *)
LOCAL FirstTried(m, d) ==
    LET busy == Blocked(m, d)
    IN IF busy \subseteq Path[d] THEN CHOOSE x \in busy : busy \subseteq Path[x] ELSE First(busy \ Path[d])

LOCAL Dispatch(d, tid, count) ==
    [kind |-> "DispatchExportDir", dir |-> d, tid |-> tid, count |-> count]

---------------------------------------------------------------------------
(* Starts to export the whole subtree: sends MExportDirDiscover and begins *)
(* the freeze.                                                             *)
LOCAL StartDiscover(t, d, size) ==
    LET e == t.mds.exports[d]
        discovering == Export(CountLocked(t), d,
                           [state |-> "DISCOVERING", peer |-> e.peer, tid |-> e.tid,
                            pins |-> e.pins, remote |-> e.remote, remoteWaiters |-> FALSE])
        asked == Send(discovering, e.peer, Msg!MExportDirDiscover(d, e.tid))
        freezing == FreezeTree(CountSize(KillAt(asked, "ExportDiscoverSent"), d, size), d)
    IN WaitFor(Check(freezing, IsFreezing(freezing.mds, d), "DispatchExportDirFrozen"),
               "Frozen", {d}, [kind |-> "ExportFrozen", dir |-> d, tid |-> e.tid])

(* Creates the entry of an export and dispatches it for the first time.    *)
(* `split` is the tid of the split export of which it is a part, or 0.     *)
LOCAL EnterExport(t, d, dest, split) ==
    LET tid == t.mds.lastTid + 1
        counted == CountLocking([t EXCEPT !.mds.lastTid = tid], d, split)
        flagged == Flag(AuthPinOn(counted, d), d, "EXPORTING")
        entered == Export(flagged, d, [state |-> "LOCKING", peer |-> dest, tid |-> tid, pins |-> {},
                                       remote |-> NoRemote])
    IN Then(t, LAMBDA x : DispatchExport(entered, Dispatch(d, tid, 0)))

(* Exports each part separately, then cancels the export of d itself.      *)
(* Nothing checks whether the parts may be exported.                       *)
LOCAL SplitExport(t, d, parts) ==
    LET e == t.mds.exports[d]
        split == IF IsPart(t.mds, d) THEN t.mds.exportQueue.parents[d] ELSE e.tid
        begin(x, c) ==
            LET other == Check(x, c # d, "DispatchExportDirSelf")
                fresh == Check(other, c \notin DOMAIN x.mds.exports, "DispatchExportDirTwice")
            IN EnterExport(fresh, c, e.peer, split)
        begun == FoldSeq(begin, CountParts(t, d, e.peer, split, Len(parts)), parts)
    IN ExportTryCancel(begun, d, TRUE)

(* Continues an export whose request holds all its locks: exports the      *)
(* whole subtree, or splits it.                                            *)
LOCAL Locked(t, d) ==
    LET split == MaybeSplitExport(t.mds, d, IsPart(t.mds, d))
        whole == split.parts = <<d>>
    IN Then(KillAt(t, "ExportLocked"), LAMBDA x :
            IF whole THEN StartDiscover(x, d, split.size) ELSE SplitExport(x, d, split.parts))

(* Releases the request's auth pins, and makes the context wait. *)
LOCAL WaitUnpinned(t, d, on, where, context) ==
    LET pins == t.mds.exports[d].pins
        unpinned == AuthUnpinAll([t EXCEPT !.mds.exports[d].pins = {}], pins)
    IN WaitFor(unpinned, on, {where}, context)

(* Takes the auth pins, without waiting for any, and then the locks        *)
(* (Locker::acquire_locks). A lock on another rank's inode needs an auth   *)
(* pin at that rank, unless this rank can grant the lock itself. The       *)
(* request waits while the authority of that inode is ambiguous. If a lock *)
(* that needs no pin is busy, the request drops its local pins and waits.  *)
LOCAL AcquireLocks(t, d) ==
    LET m == t.mds
        e == m.exports[d]
        missing == PinSet(m, d) \ e.pins
        held == [AuthPinAll(t, missing) EXCEPT !.mds.exports[d].pins = @ \cup missing]
        busy == Blocked(m, d) \cap MustPin(m, d)
        wanted == {x \in busy : ~IsInodeAuth(m, x)} \ PinnedAfar(e.remote)
        unclear == {x \in wanted : IsAmbiguous(InodeAuthority(m, x))}
    IN IF \E p \in missing : ~CanAuthPin(m, p) THEN ExportTryCancel(t, d, TRUE)
       ELSE IF unclear # {}
       THEN WaitUnpinned(t, d, "SingleAuth", SubtreeRoot(m, Parent[First(unclear)]), Dispatch(d, e.tid, 0))
       ELSE IF wanted # {} THEN AskOwners(held, d, wanted)
       ELSE IF busy # {} THEN WaitFor(held, "Lock", {First(busy)}, Dispatch(d, e.tid, 0))
       ELSE IF d \in DOMAIN Scatters(m) THEN WaitFor(held, "Scatter", {d}, Dispatch(d, e.tid, 0))
       ELSE IF Blocked(m, d) # {} THEN WaitUnpinned(held, d, "Lock", FirstTried(m, d), Dispatch(d, e.tid, 0))
       ELSE Locked(held, d)

(* Waits for the next map, because the importer is not yet an export       *)
(* target. Cancels the export at the fifth attempt.                        *)
LOCAL AwaitTarget(t, d, count) ==
    LET e == t.mds.exports[d]
    IN IF count > 3 THEN ExportTryCancel(t, d, TRUE)
       ELSE WaitUnpinned(t, d, "Map", d, Dispatch(d, e.tid, count + 1))

(* Reef cancels an export that cannot start before it waits for the export *)
(* target or for the commit of d. Nautilus waits first.                    *)
DispatchExport(t, c) ==
    LET m == t.mds
        d == c.dir
        cannotStart == m.exports[d].remote.aborted \/ m.cache[d].freeze # NoDir
    IN IF ~(d \in DOMAIN m.exports) THEN KillAborted(t, c.tid)
       ELSE IF m.exports[d].tid # c.tid THEN KillAborted(t, c.tid)
       ELSE IF m.exports[d].state # "LOCKING" THEN Check(t, FALSE, "DispatchExportDirState")
       ELSE IF Reef /\ cannotStart THEN ExportTryCancel(t, d, TRUE)
       ELSE IF m.exports[d].peer \notin m.map.targets[m.rank] THEN AwaitTarget(t, d, c.count)
       ELSE IF d \in m.uncommitted THEN WaitFor(t, "Created", {d}, Dispatch(d, c.tid, 1))
       ELSE IF cannotStart THEN ExportTryCancel(t, d, TRUE)
       ELSE AcquireLocks(t, d)

(***************************************************************************)
(* DispatchExportDir(r)      WHO: exporter      LOCKING -> DISCOVERING     *)
(* CEPH: dispatch_export_dir, again after each wait                        *)
(* The exporter takes its auth pins and locks, or waits for them. Once it  *)
(* has all of them, it sends MExportDirDiscover and starts to freeze the   *)
(* subtree, or splits the export into smaller ones.                        *)
(***************************************************************************)
DispatchExportDir(r) == /\ RunContext(r, "DispatchExportDir", DispatchExport)

(* Dispatches the exports that wait for the lock `on` of the inode of d,   *)
(* directly and not through the context queue                              *)
(* (SimpleLock::finish_waiters).                                           *)
FinishWaiters(t, on, d) ==
    LET waits(w) == w.on = on /\ d \in w.dirs
        woken == SelectSeq(t.mds.waiting, waits)
        others == SelectSeq(t.mds.waiting, LAMBDA w : ~waits(w))
        dispatch(x, w) == Then(x, LAMBDA y : DispatchExport(y, w.context))
    IN FoldSeq(dispatch, [t EXCEPT !.mds.waiting = others], woken)

(***************************************************************************)
(* HandleExportAuthPinAck(r, p)      WHO: exporter in LOCKING or later     *)
(* CEPH: Server::handle_slave_auth_pin_ack                                 *)
(* Another rank has granted or refused the auth pins that the export's     *)
(* request needs, or no longer owns the inodes. The exporter dispatches    *)
(* the export again when all such ranks have answered.                     *)
(***************************************************************************)
LOCAL HandleAuthPinAck(t, from, message) ==
    LET m == t.mds
        d == message.dir
        tid == message.tid
        isLive == d \in DOMAIN m.exports /\ m.exports[d].tid = tid /\ "remote" \in DOMAIN m.exports[d]
        isKnown == isLive \/ tid \in DOMAIN m.remoteRequests.aborted
        remote == IF isLive THEN m.exports[d].remote ELSE m.remoteRequests.aborted[tid].remote
        isOver == remote.aborted \/ message.wouldblock \/ message.readonly
        answered == [remote EXCEPT !.pinned = Put(@, from, message.pinned),
                                   !.waitingOnSlave = @ \ {from}, !.aborted = isOver]
        noted == IF isLive THEN [t EXCEPT !.mds.exports[d].remote = answered]
                 ELSE [t EXCEPT !.mds.remoteRequests.aborted[tid].remote = answered]
    IN IF ~isKnown THEN Check(t, FALSE, "RequestGet")
       ELSE IF from \notin remote.waitingOnSlave THEN Check(t, FALSE, "HandleSlaveAuthPinAckWaiting")
       ELSE IF answered.waitingOnSlave # {} THEN noted
       ELSE DispatchExport(noted, Dispatch(d, tid, 0))

HandleExportAuthPinAck(r, p) == /\ Receive(r, p, "MMDSExportAuthPinAck", HandleAuthPinAck)

---------------------------------------------------------------------------
(* The reasons for which export_dir silently refuses an export. A stopping *)
(* rank ignores export pins, and Reef ignores them for an empty dirfrag.   *)
LOCAL PinnedElsewhere(m, d, dest) ==
    State(m) # "stopping" /\ ExportPin(d) \notin {NoRank, dest} /\ ~(Reef /\ IsEmpty(m, d))
LOCAL ServesNobody(m) == State(m) \notin Serving
LOCAL TakesNothing(m, dest) == m.map.state[dest] # "active"
LOCAL IsSystem(d) == d = Root
LOCAL IsInFreeze(m, d) == m.cache[d].freeze # NoDir
LOCAL IsExporting(m, d) == "EXPORTING" \in m.cache[d].state

MayExport(m, d, dest) ==
    /\ ~PinnedElsewhere(m, d, dest)
    /\ ~ServesNobody(m)
    /\ ~m.readonly
    /\ ~TakesNothing(m, dest)
    /\ ~Degraded(m)
    /\ ~IsSystem(d)
    /\ ~IsInFreeze(m, d)
    /\ ~IsExporting(m, d)

(* mds_thrash_exports is meant to turn a random dirfrag in the subtree     *)
(* into a bound, which stays with the exporter. But export_dir marks the   *)
(* exported dirfrag instead, so no bound arises: d becomes a subtree root, *)
(* and remains one if the export is cancelled.                             *)
LOCAL Thrash(t, d) ==
    LET m == t.mds
        free == \E x \in Nested(m, d) : m.cache[x].freeze = NoDir
    IN IF Tree.settings.thrashExports /\ free
       THEN AdjustSubtreeAuth(Flag(t, d, "AUXSUBTREE"), d, Sole(m.rank)) ELSE t

(* Starts the export of d to `dest`: export_dir after its guards. *)
StartExport(t, d, dest) ==
    LET other == Check(t, dest # t.mds.rank, "ExportDirSelf")
        fresh == Check(Thrash(other, d), d \notin DOMAIN t.mds.exports, "ExportDirTwice")
    IN EnterExport(fresh, d, dest, 0)

(* Starts queued exports while the size limit allows. Drops a queued       *)
(* export if its dirfrag is not cached, is not owned by this rank, or may  *)
(* not be exported at this time.                                           *)
DoQueuedExports(t) ==
    LET m == t.mds
        next == Head(m.exportQueue.entries)
        taken == [t EXCEPT !.mds.exportQueue.entries = Tail(@)]
        may == /\ next.dir \in Held(m)
               /\ m.cache[next.dir].auth
               /\ MayExport(m, next.dir, next.dest)
    IN IF m.exportQueue.entries = <<>> \/ ~Admits(m.exportQueue) THEN t
       ELSE Then(IF may THEN StartExport(taken, next.dir, next.dest) ELSE taken,
                 LAMBDA x : DoQueuedExports(x))

(* Processes the export queue, unless this step is already doing so        *)
(* (maybe_do_queued_export).                                               *)
MaybeDoQueuedExport(t) ==
    IF t.running THEN t
    ELSE Then(t, LAMBDA x : [DoQueuedExports([x EXCEPT !.running = TRUE]) EXCEPT !.running = FALSE])

(* Queues an export and processes the queue (export_dir_nicely). *)
Enqueue(t, d, dest) ==
    MaybeDoQueuedExport([t EXCEPT !.mds.exportQueue.entries = Append(@, [dir |-> d, dest |-> dest])])

(* Empties the export queue (clear_export_queue). The parts of a split     *)
(* export continue, but the rest of its subtree is not queued again.       *)
EmptyQueue(t) ==
    [t EXCEPT !.mds.exportQueue.entries = <<>>, !.mds.exportQueue.gen = @ + 1]

(* Cancels an export and processes the queue (export_try_cancel). Does     *)
(* nothing from LOGGINGFINISH on, when the export has succeeded, or if the *)
(* export is already CANCELLING.                                           *)
ExportTryCancel(t, d, notifyPeer) ==
    IF t.mds.exports[d].state \in {"LOGGINGFINISH", "NOTIFYING", "CANCELLING"} THEN t
    ELSE MaybeDoQueuedExport(CancelExport(t, d, notifyPeer))

(* Ends a cancelled export after the last bystander's ack. Nautilus does   *)
(* not process the export queue here. In a degraded cluster that would     *)
(* discard the queued exports.                                             *)
CancelHeard(t, d) ==
    LET ended == ExportCancelFinish(t, d)
    IN IF ResumeAfterCancel /\ ~Degraded(t.mds) THEN MaybeDoQueuedExport(ended) ELSE ended

---------------------------------------------------------------------------
(***************************************************************************)
(* FindStaleExportFreeze(r, d)      WHO: exporter                          *)
(* CEPH: find_stale_export_freeze, on a tick of an active rank             *)
(* The exporter cancels an export whose freeze has made no progress for a  *)
(* long time, if a waiter may hold the auth pin that the freeze needs.     *)
(* Nautilus does not cancel if the timeout is set too high to expire.      *)
(***************************************************************************)
FreezesGoStale == Tree.settings.staleFreezes \/ LimitFreezeTimeout

FindStaleExportFreeze(r, d) ==
    LET m == mds[r]
        e == m.exports[d]
    IN /\ d \in DOMAIN m.exports
       /\ State(m) = "active"
       /\ FreezesGoStale
       /\ e.state \in {"DISCOVERING", "FREEZING"}
       /\ When(e.remoteWaiters \/ IsFreezing(m, Parent[d]))
       /\ Act(r, ExportTryCancel(Check(Begin(m), m.cache[d].freeze # NoDir, "FindStaleExportFreezeTree"),
                                 d, TRUE))
       /\ UNCHANGED budget
=============================================================================
