----------------------------- MODULE Reversing ------------------------------
(***************************************************************************)
(* The importer reverses an import, because the exporter has cancelled or  *)
(* failed. If the exporter has failed after it may have warned the         *)
(* bystanders, the importer must tell them that the exporter still owns    *)
(* the subtree. The import is then ABORTING, and the subtree stays frozen, *)
(* until every bystander has acknowledged.                                 *)
(***************************************************************************)
EXTENDS Cancelling, Repairing, KillPoints, Sessions

(* Whether the message belongs to the current attempt to import d. *)
Attempt(m, d, from, message) ==
    /\ d \in DOMAIN m.imports
    /\ m.imports[d].peer = from
    /\ m.imports[d].tid = message.tid

(* Removes one importing mark from the sessions of an import's clients. *)
Unmark(t, sessions) == ReleaseSessionsOf([t EXCEPT !.mds.importing = @ - 1], DOMAIN sessions)

(* Removes the marks of a reversed import; the repair CloseForcedSessions  *)
(* also closes the sessions that the import opened.                        *)
UnmarkReversed(t, sessions) == CloseForced(Unmark(t, sessions), DOMAIN sessions)

LOCAL TrimDirfrags(t) == FoldDown(TrimDirfragNow, t, {d \in Held(t.mds) : MayTrimDirfrag(t.mds, d)})

RECURSIVE TrimUnused(_)
TrimUnused(t) ==
    LET inodes == {d \in DOMAIN t.mds.inodes : MayTrimInode(t.mds, d)}
    IN IF inodes = {} THEN TrimDirfrags(t) ELSE TrimUnused(TrimInodeNow(t, First(inodes)))

(* Drops the unused replicas, first inodes and then subtree roots          *)
(* (MDCache::trim). Only the steps of module EarlyTrimming do so; in the   *)
(* others, files that the model omits keep the replicas.                   *)
TrimCache(t) == IF t.trims THEN Then(t, TrimUnused) ELSE t

Erase(t, d) == [t EXCEPT !.mds.imports = Drop(@, {d})]

(* Removes the import's flags and pins from its root, its bounds and their *)
(* inodes (import_remove_pins).                                            *)
ImportRemovePins(t, d, bounds) ==
    LET e == t.mds.imports[d]
        strict == e.state # "PREPPING"
        loosen(x, b) ==
            Unpin(Check(x, b \in DOMAIN x.mds.inodes, "ImportRemovePinsInode"), b, "STICKY")
        drop(x, b) ==
            Unflag(Check(x, strict => "IMPORTBOUND" \in x.mds.cache[b].state, "ImportRemovePinsBound"),
                   b, "IMPORTBOUND")
    IN FoldDown(drop, FoldDown(loosen, Unflag(t, d, "IMPORTING"), e.bounds), bounds)

(* Erases the import and sends delayed resolves (import_reverse_final). *)
LOCAL ImportReverseFinal(t, d) == MaybeSendPendingResolves(Erase(t, d))

(* Reverses an import in DISCOVERING (import_reverse_discovering).         *)
(* Nautilus does not send delayed resolves here.                           *)
ImportReverseDiscovering(t, d) ==
    IF SendPendingResolves THEN ImportReverseFinal(t, d) ELSE Erase(t, d)

(* Reverses an import in DISCOVERED (import_reverse_discovered). Nautilus  *)
(* does not send delayed resolves here.                                    *)
ImportReverseDiscovered(t, d) == ImportReverseDiscovering(Unpin(t, d, "IMPORTING"), d)

(* Reverses an import in PREPPING (import_reverse_prepping). *)
ImportReversePrepping(t, d) ==
    LET bounds == t.mds.imports[d].bounds \cap Held(t.mds)
    IN ImportReverseFinal(ImportRemovePins(t, d, bounds), d)

(* Unfreezes the subtree and ends the import, once no bystander's ack is   *)
(* missing (import_reverse_unfreeze).                                      *)
ImportReverseUnfreeze(t, d) ==
    LET checked == Check(t, ~t.mds.cache[d].auth, "ImportReverseUnfreezeAuth")
        thawed == UnfreezeTree(DiscardDelayedExpire(checked, d), d)
        merged == Then(thawed, LAMBDA x :
                    IF IsSubtreeRoot(x.mds, d) THEN TrySubtreeMerge(x, d) ELSE x)
    IN ImportReverseFinal(merged, d)

---------------------------------------------------------------------------
(* Notifies the bystanders of the abort (import_notify_abort). A bystander *)
(* that is down need not acknowledge.                                      *)
ImportNotifyAbort(t, d, bounds) ==
    LET m == t.mds
        e == m.imports[d]
        told == {q \in e.bystanders : Serves(m, q)}
        abort == Notify(d, e.tid, TRUE, <<e.peer, m.rank>>, Sole(e.peer), bounds)
        notified == SendAll([t EXCEPT !.mds.imports[d].bystanders = told], told, abort)
    IN IF told = {} THEN ImportReverseUnfreeze(notified, d) ELSE KillAt(notified, "ImportAborting")

LOCAL Aborting(e) ==
    [state |-> "ABORTING", peer |-> e.peer, tid |-> e.tid, bounds |-> e.bounds, bystanders |-> e.bystanders]

(* Reverses an import in PREPPED, before any data have been decoded. *)
ImportReversePrepped(t, d) ==
    LET bounds == Bounds(t.mds, d)
        woken == IF ReleaseSessions THEN Wake(t, "Connection", d) ELSE t
        unpinned == ImportRemovePins(woken, d, bounds)
        theirs == AdjustSubtreeAuth(unpinned, d, Sole(t.mds.imports[d].peer))
        aborting == Then(theirs, LAMBDA x : [x EXCEPT !.mds.imports[d] = Aborting(@)])
    IN KillAt(ImportNotifyAbort(aborting, d, bounds), "ImportAborting")

(* Makes the look-ups of dirfrags below the imported ones wait for d to    *)
(* unfreeze instead (CInode::take_waiting), since the data may have        *)
(* brought those dirfrags. A waiter that also needs others just stops      *)
(* waiting for these.                                                      *)
LOCAL DeferLookUps(t, d) ==
    LET m == t.mds
        tree == Region(m, d)
        isOwnRoot(x) == x \in Held(m) /\ m.cache[x].dirAuth[1] = m.rank
        taken == {x \in Below[d] : Parent[x] \in tree /\ ~isOwnRoot(x)}
        moved(w) == IF w.on # "Dir" THEN w
                    ELSE IF w.dirs \subseteq taken THEN [w EXCEPT !.on = "Unfreeze", !.dirs = {d}]
                    ELSE [w EXCEPT !.dirs = @ \ taken]
    IN Then(t, LAMBDA x : [x EXCEPT !.mds.waiting = TLCEval([i \in DOMAIN @ |-> moved(@[i])])])

(* Turns the imported dirfrags back into replicas (CDir::abort_import). *)
LOCAL AbortImport(t, d) ==
    LET cache == t.mds.cache
        tree == Region(t.mds, d)
        replica(x) == [cache[x] EXCEPT !.auth = FALSE, !.replicas = Empty, !.nonce = 1, !.state = @ \ {"EMPTY"}]
    IN [t EXCEPT !.mds.cache = TLCEval([x \in DOMAIN cache |-> IF x \in tree THEN replica(x) ELSE cache[x]])]

(***************************************************************************)
(* Reverses an import in LOGGINGSTART or ACKING (import_reverse). The      *)
(* exporter failed before it journaled the export, so it still owns the    *)
(* subtree. The importer journals the failure, after which the dirfrags    *)
(* can be trimmed. In Nautilus an acknowledged import never releases its   *)
(* sessions here, since the code that would do so tests the phase after it *)
(* has become ABORTING.                                                    *)
(***************************************************************************)
ImportReverse(t, d) ==
    LET bounds == Bounds(t.mds, d)
        e == t.mds.imports[d]
        acking == e.state = "ACKING"
        aborting == [t EXCEPT !.mds.imports[d] = Aborting(e)]
        unpinnedCaps == UnpinImportingCaps(aborting, DOMAIN e.peerExports)
        released == IF ~ReleaseSessions THEN aborting
                    ELSE IF acking THEN UnmarkReversed(RemoveImportingCaps(unpinnedCaps, e.peerExports), e.sessions)
                    ELSE unpinnedCaps
        unpinned == ImportRemovePins(released, d, bounds)
        rooted == Check(unpinned, IsSubtreeRoot(unpinned.mds, d), "ImportReverseRoot")
        aborted == DeferLookUps(AbortImport(AdjustSubtreeAuth(rooted, d, Sole(e.peer)), d), d)
        failure == [kind |-> "EImportFinish", dir |-> d, bounds |-> bounds, success |-> FALSE]
    IN ImportNotifyAbort(TrimCache(Submit(aborted, failure)), d, bounds)

---------------------------------------------------------------------------
(***************************************************************************)
(* HandleExportCancel(r, p)      WHO: importer                             *)
(* CEPH: handle_export_cancel                                              *)
(* The exporter has cancelled, and the importer drops its import. In       *)
(* Nautilus the handler compares neither the sender nor the attempt, and   *)
(* asserts that the import exists. The exporter notifies the bystanders.   *)
(***************************************************************************)
LOCAL CancelPrepped(t, d) ==
    LET e == t.mds.imports[d]
        unpinned == ImportRemovePins(t, d, Bounds(t.mds, d))
        theirs == AdjustSubtreeAuth(unpinned, d, Sole(e.peer))
    IN ImportReverseUnfreeze(theirs, d)

LOCAL HandleCancel(t, from, message) ==
    LET m == t.mds
        d == message.dir
    IN IF MatchCancel /\ d \in DOMAIN m.imports /\ ~Attempt(m, d, from, message) THEN t
       ELSE IF d \notin DOMAIN m.imports
       THEN Check(t, IgnoreUnknownCancel, "HandleExportCancelUnknown")
       ELSE CASE m.imports[d].state = "DISCOVERING" -> ImportReverseDiscovering(t, d)
              [] m.imports[d].state = "DISCOVERED" ->
                     ImportReverseDiscovered(Check(t, d \in DOMAIN m.inodes, "HandleExportCancelInode"), d)
              [] m.imports[d].state = "PREPPING" ->
                     ImportReversePrepping(Check(t, d \in Held(m), "HandleExportCancelDir"), d)
              [] m.imports[d].state = "PREPPED" ->
                     CancelPrepped(Check(t, d \in Held(m), "HandleExportCancelDir"), d)
              [] OTHER -> Check(t, FALSE, "HandleExportCancelState")

HandleExportCancel(r, p) == /\ Receive(r, p, "MExportDirCancel", HandleCancel)
=============================================================================
