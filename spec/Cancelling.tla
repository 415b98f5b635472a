----------------------------- MODULE Cancelling -----------------------------
(***************************************************************************)
(* The exporter cancels an export (export_try_cancel). From LOCKING to     *)
(* PREPPING it may do so at any time. In WARNING and EXPORTING it cancels  *)
(* because the importer has failed; it then revokes its warning to the     *)
(* bystanders, and the export is CANCELLING until all of them have         *)
(* acknowledged. From LOGGINGFINISH on, the export has succeeded and       *)
(* cannot be cancelled.                                                    *)
(***************************************************************************)
EXTENDS Discovery, Trimming, Resolves, ExportQueue, RemotePinning
LOCAL Msg == INSTANCE MdsMessages

Notify(d, tid, wantsAck, oldAuth, newAuth, bounds) ==
    Msg!MExportDirNotify(d, tid, wantsAck, oldAuth, newAuth, bounds)

UnpinBounds(t, d) ==
    LET unpin(x, b) == Unflag(x, b, "EXPORTBOUND") IN FoldDown(unpin, t, Bounds(t.mds, d))

---------------------------------------------------------------------------
(* Erases the entry of a cancelled export, and releases the auth pin that  *)
(* a CANCELLING export holds. The caller decides whether a queued export   *)
(* may begin.                                                              *)
ExportCancelFinish(t, d) ==
    LET checked == Check(t, "EXPORTING" \in t.mds.cache[d].state, "ExportCancelFinishExporting")
        ended == Then(checked, LAMBDA x : Unflag([x EXCEPT !.mds.exports = Drop(@, {d})], d, "EXPORTING"))
        unpinned == IF t.mds.exports[d].state = "CANCELLING" THEN AuthUnpinOn(ended, d) ELSE ended
    IN CountEnd(MaybeSendPendingResolves(unpinned), d, FALSE)

(* Revokes the warning to the bystanders. Without bystanders the export    *)
(* becomes CANCELLED, and ends in the same step.                           *)
LOCAL ExportNotifyAbort(t, d) ==
    LET r == t.mds.rank
        e == t.mds.exports[d]
        abort == Notify(d, e.tid, TRUE, <<r, e.peer>>, Sole(r), Bounds(t.mds, d))
    IN IF e.notifyAckWaiting = {} THEN [t EXCEPT !.mds.exports[d].state = "CANCELLED"]
       ELSE SendAll(AuthPinOn(t, d), e.notifyAckWaiting, abort)

LOCAL Cancelling(t, d) ==
    LET e == t.mds.exports[d]
        unacked == IF e.state = "WARNING" THEN e.warningAckWaiting ELSE {}
    IN [t EXCEPT !.mds.exports[d] =
           [state |-> "CANCELLING", peer |-> e.peer, tid |-> e.tid, pins |-> {},
            warningAckWaiting |-> unacked, notifyAckWaiting |-> e.notifyAckWaiting]]

LOCAL Thaw(t, d) == TrySubtreeMerge(UnfreezeTree(t, d), d)

(* Takes the subtree back and unfreezes it. From EXPORTING this is Ceph's  *)
(* export_reverse. In WARNING the authority pair is already <<r, r>>.      *)
LOCAL ExportReverse(t, d) ==
    LET r == t.mds.rank
        notified == ExportNotifyAbort(UnpinBounds(Cancelling(t, d), d), d)
        mine == IF t.mds.exports[d].state = "WARNING" THEN notified ELSE AdjustSubtreeAuth(notified, d, <<r, r>>)
    IN Thaw(ProcessDelayedExpire(mine, d), d)

LOCAL Revert(t, d, state) ==
    LET merge(x) == IF IsSubtreeRoot(x.mds, d) THEN TrySubtreeMerge(x, d) ELSE x
        woken == IF FlushUnconnected THEN Wake(t, "Connection", d) ELSE t
    IN CASE state = "LOCKING" -> AuthUnpinOn(CountLocked(t), d)
         [] state = "DISCOVERING" -> AuthUnpinOn(UnfreezeTree(t, d), d)
         [] state = "FREEZING" -> Then(UnfreezeTree(woken, d), merge)
         [] state = "PREPPING" -> Thaw(UnpinBounds(t, d), d)
         [] state \in {"WARNING", "EXPORTING"} -> ExportReverse(t, d)

(* Releases the export's locks, by killing its request if that holds them. *)
LOCAL Unlock(t, d, e) ==
    IF e.state \in {"LOCKING", "DISCOVERING"} THEN RequestKill(t, d, e.tid, e.pins, e.remote)
    ELSE AuthUnpinAll(t, e.pins)

(* Cancels the export of d, without starting a queued export. *)
CancelExport(t, d, notifyPeer) ==
    LET export == t.mds.exports[d]
        untold == {"LOCKING", "EXPORTING"}
        tell(x) == IF notifyPeer /\ export.state \notin untold
                   THEN Tell(x, export.peer, Msg!MExportDirCancel(d, export.tid)) ELSE x
        end(x) == IF x.mds.exports[d].state = "CANCELLING" THEN x ELSE ExportCancelFinish(x, d)
        finished == Then(tell(Revert(t, d, export.state)), end)
    IN Unlock(finished, d, export)
=============================================================================
