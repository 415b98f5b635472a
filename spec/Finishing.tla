----------------------------- MODULE Finishing ------------------------------
(***************************************************************************)
(* The exporter after its EExport is durable: NOTIFYING, and the end of    *)
(* the export. This module also handles every ack of a bystander, in any   *)
(* phase.                                                                  *)
(***************************************************************************)
EXTENDS Exporting, Taking, Audit
LOCAL Msg == INSTANCE MdsMessages

(* Turns the exported dirfrags into replicas, and tells the clients that   *)
(* the importer has their caps (finish_export_dir).                        *)
LOCAL FinishExportDir(t, d, e) ==
    LET hand(x, y) ==
            LET mine == Check(x, x.mds.cache[y].auth, "FinishExportDirAuth")
                capless == FinishExportInodeCaps(mine, y, e.peer, e.peerImported)
            IN TakeWaiting([capless EXCEPT !.mds.cache[y].auth = FALSE,
                                           !.mds.cache[y].replicas = Empty,
                                           !.mds.cache[y].state = @ \ {"EMPTY"},
                                           !.mds.cache[y].nonce = 1], y)
    IN FoldDown(hand, t, Region(t.mds, d))

(* Ends a successful export, in the same order as export_finish in         *)
(* Nautilus.                                                               *)
ExportFinish(t, d) ==
    LET e == t.mds.exports[d]
        acked == KillAt(t, "ExportNotifyAcked")
        told == KillAt(Tell(acked, e.peer, Msg!MExportDirFinish(d, e.tid, TRUE)), "ExportFinishSent")
        theirs == AdjustSubtreeAuth(FinishExportDir(told, d, e), d, Sole(e.peer))
        plain == Unflag(UnpinBounds(theirs, d), d, "AUXSUBTREE")
        merged == TrySubtreeMerge(UnfreezeTree(DiscardDelayedExpire(plain, d), d), d)
        ended == Unflag([merged EXCEPT !.mds.exports = Drop(@, {d})], d, "EXPORTING")
        resolved == MaybeSendPendingResolves(TrimCache(Check(ended, Audit(ended.mds), "Audit")))
    IN MaybeDoQueuedExport(CountEnd(AuthUnpinAll(resolved, e.pins), d, TRUE))

(***************************************************************************)
(* ExportLoggedFinish(r)    WHO: exporter    LOGGINGFINISH -> NOTIFYING    *)
(* CEPH: export_logged_finish                                              *)
(* The export is durable. The exporter notifies the bystanders of the new  *)
(* owner, and lets the importer serve the subtree. Without bystanders the  *)
(* export ends in the same step.                                           *)
(***************************************************************************)
LOCAL LoggedFinish(t, entry) ==
    LET m == t.mds
        d == entry.dir
        e == m.exports[d]
        told == SendAll(t, e.notifyAckWaiting,
                    Notify(d, e.tid, TRUE, <<m.rank, e.peer>>, Sole(e.peer), Bounds(m, d)))
        notifying == Write([told EXCEPT !.mds.exports[d].state = "NOTIFYING"], entry)
        notified == KillAt(notifying, "ExportNotified")
    IN IF d \notin DOMAIN m.exports THEN Check(t, FALSE, "OutOfScopeExport")
       ELSE IF e.notifyAckWaiting = {} THEN ExportFinish(notified, d)
       ELSE Tell(notified, e.peer, Msg!MExportDirFinish(d, e.tid, FALSE))

ExportLoggedFinish(r) == /\ Complete(r, {"EExport"}, LoggedFinish)

---------------------------------------------------------------------------
(***************************************************************************)
(* HandleExportNotifyAck(r, p)      WHO: exporter, or importer             *)
(* CEPH: handle_export_notify_ack                                          *)
(* A bystander acknowledges the warning, the new owner, or the             *)
(* cancellation. The handler does not compare the attempt; it only         *)
(* distinguishes a late ack of the warning from an ack of the              *)
(* cancellation.                                                           *)
(***************************************************************************)
LOCAL ImportAbortHeard(t, d, from) ==
    LET known == Check(t, from \in t.mds.imports[d].bystanders, "HandleExportNotifyAckBystander")
        heard == Then(known, LAMBDA x : [x EXCEPT !.mds.imports[d].bystanders = @ \ {from}])
    IN Then(heard, LAMBDA x :
            IF x.mds.imports[d].bystanders = {} THEN ImportReverseUnfreeze(x, d) ELSE x)

HandleNotifyAck(t, from, message) ==
    LET m == t.mds
        d == message.dir
        e == m.exports[d]
        warned == [t EXCEPT !.mds.exports[d].warningAckWaiting = @ \ {from}]
        notified == [t EXCEPT !.mds.exports[d].notifyAckWaiting = @ \ {from}]
        importing(state) == d \in DOMAIN m.imports /\ m.imports[d].state = state
    IN IF d \notin Held(m) THEN Check(t, IgnoreAckForMissingDir, "HandleExportNotifyAckDir")
       ELSE IF d \notin DOMAIN m.exports
       THEN CASE importing("ABORTING") -> ImportAbortHeard(t, d, from)
              [] importing("ANNOUNCING") -> AnnouncedToBystander(t, d, from)
              [] OTHER -> t
       ELSE IF e.state = "WARNING" /\ from \in e.warningAckWaiting
       THEN IF warned.mds.exports[d].warningAckWaiting = {} THEN ExportGo(warned, d) ELSE warned
       ELSE IF e.state = "NOTIFYING" /\ from \in e.notifyAckWaiting
       THEN IF notified.mds.exports[d].notifyAckWaiting = {} THEN ExportFinish(notified, d) ELSE notified
       ELSE IF e.state = "CANCELLING" /\ ~IsAmbiguous(message.newAuth) /\ from \in e.notifyAckWaiting
       THEN IF notified.mds.exports[d].notifyAckWaiting = {} THEN CancelHeard(notified, d) ELSE notified
       ELSE t

HandleExportNotifyAck(r, p) == /\ Receive(r, p, "MExportDirNotifyAck", HandleNotifyAck)
=============================================================================
