------------------------------- MODULE MdsMap -------------------------------
(***************************************************************************)
(* A rank handles a new map from the monitor, in which other ranks may     *)
(* have failed, stopped or recovered, or its own state may have changed.   *)
(***************************************************************************)
EXTENDS Finishing, Resolving, Monitor, Requesting

(* Makes the export of d stop waiting for the bystander `who`, which has   *)
(* failed or stopped (handle_mds_failure_or_stop).                         *)
LOCAL ForgetBystander(t, d, who) ==
    LET e == t.mds.exports[d]
        warned == e.state \in {"WARNING", "CANCELLING"} /\ who \in e.warningAckWaiting
        unwarned == IF warned THEN [t EXCEPT !.mds.exports[d].warningAckWaiting = @ \ {who}] ELSE t
        unnotified == [unwarned EXCEPT !.mds.exports[d].notifyAckWaiting = @ \ {who}]
        after == unnotified.mds.exports[d]
        last == who \in e.notifyAckWaiting /\ after.notifyAckWaiting = {}
    IN IF e.state = "WARNING"
       THEN IF warned /\ after.warningAckWaiting = {} THEN ExportGo(unnotified, d) ELSE unnotified
       ELSE IF e.state = "NOTIFYING" /\ last THEN ExportFinish(unnotified, d)
       ELSE IF e.state = "CANCELLING" /\ last THEN CancelHeard(unnotified, d)
       ELSE unnotified

(* Handles an export after the failure or stop of rank `who`. Cancelling   *)
(* it after its prep is safe only during a recovery, which waits until the *)
(* importer has handled the cancel.                                        *)
LOCAL ExportWithout(t, d, who) ==
    LET e == t.mds.exports[d]
        continues == "ContinueAfterStop" \in Repairs /\ e.peer # who /\ ~Degraded(t.mds)
    IN IF d \notin DOMAIN t.mds.exports THEN t
       ELSE IF e.state = "PREPPING" /\ continues THEN t
       ELSE IF e.peer = who \/ e.state \in {"LOCKING", "DISCOVERING", "FREEZING", "PREPPING"}
       THEN ExportTryCancel(t, d, TRUE)     \* does nothing if the export is CANCELLING
       ELSE ForgetBystander(t, d, who)

LOCAL ImportWithoutBystander(t, d, who) ==
    LET known == "bystanders" \in DOMAIN t.mds.imports[d] /\ who \in t.mds.imports[d].bystanders
        forgotten == [t EXCEPT !.mds.imports[d].bystanders = @ \ {who}]
        e == forgotten.mds.imports[d]
        held == Check(forgotten, d \in Held(t.mds), "HandleMdsFailureOrStopDir")
    IN IF ~known THEN t
       ELSE IF e.state = "ANNOUNCING" THEN AnnouncedToBystander(t, d, who)
       ELSE IF e.state # "ABORTING" THEN forgotten
       ELSE IF e.bystanders = {} THEN ImportReverseUnfreeze(held, d) ELSE held

(* Handles an import whose exporter `who` has failed or stopped            *)
(* (handle_mds_failure_or_stop). An import that waits for MExportDirFinish *)
(* becomes ambiguous, and waits for the exporter's resolve. A rank that    *)
(* has stopped never sends a resolve, even if it is started again.         *)
LOCAL ImportWithoutPeer(t, d, who) ==
    LET e == t.mds.imports[d]
        known == Check(t, e.state = "DISCOVERED" => d \in DOMAIN t.mds.inodes, "HandleMdsFailureOrStopInode")
        held == Check(known, e.state \notin {"DISCOVERING", "DISCOVERED"} => d \in Held(t.mds),
                      "HandleMdsFailureOrStopDir")
        over == /\ FinishImportOfStopped
                /\ t.mds.map.state[who] \in {"stopped", "starting", "active", "stopping"}
        unsure == [held EXCEPT !.mds.ambiguousImports = Put(@, d, Bounds(t.mds, d))]
    IN CASE e.state = "DISCOVERING" -> ImportReverseDiscovering(held, d)
         [] e.state = "DISCOVERED" -> ImportReverseDiscovered(held, d)
         [] e.state = "PREPPING" -> ImportReversePrepping(held, d)
         [] e.state = "PREPPED" -> ImportReversePrepped(held, d)
         [] e.state = "LOGGINGSTART" -> ImportReverse(held, d)
         [] e.state = "ACKING" -> IF over THEN ImportFinish(held, d, TRUE, TRUE) ELSE unsure
         [] e.state = "FINISHING" -> ImportFinish(held, d, TRUE, TRUE)
         [] e.state \in {"ANNOUNCING", "ABORTING"} -> held

LOCAL ImportWithout(t, d, who) ==
    IF t.mds.imports[d].peer = who THEN ImportWithoutPeer(t, d, who) ELSE ImportWithoutBystander(t, d, who)

(* Handles the failure or stop of rank `who`: first migrations, then       *)
(* requests (handle_mds_failure_or_stop). The requests of a stopped rank   *)
(* also end, although Ceph has answered all of them by then.               *)
(*                                                                         *)
(* No freeze may complete while the exports are cancelled one by one, so   *)
(* each FREEZING subtree gets an extra auth pin for that time. Queued      *)
(* exports that begin meanwhile continue; Ceph's loop may or may not visit *)
(* them.                                                                   *)
HandleMdsFailureOrStop(t, who) ==
    LET freezing == {d \in DOMAIN t.mds.exports : t.mds.exports[d].state = "FREEZING"}
        export(x, d) == Then(x, LAMBDA y : ExportWithout(y, d, who))
        import(x, d) == Then(x, LAMBDA y : ImportWithout(y, d, who))
        exported == FoldDown(export, AuthPinAll(t, freezing), DOMAIN t.mds.exports)
        imported == FoldDown(import, exported, DOMAIN exported.mds.imports)
        ended == EndRequestsTo(AuthUnpinAll(imported, freezing), who)
    IN IF EndRequestsOfStopped THEN EndSlaveRequestsOf(ended, who) ELSE ended

---------------------------------------------------------------------------
(* Stops waiting for the failed rank `who` to answer the caps that this    *)
(* rank has exported to it (repair AwaitCapExports).                       *)
LOCAL ForgetCapExports(t, who) ==
    LET m == t.mds
        theirs == {d \in DOMAIN m.sessionMap.caps \cap Held(m) : ~m.cache[d].auth /\ AuthorityOf(m, d)[1] = who}
        cleared(caps) == TLCEval([c \in DOMAIN caps |-> [caps[c] EXCEPT !.importing = FALSE]])
        keep(x, d) == WithCaps(x, d, cleared(CapsOn(m, d)))
    IN IF "AwaitCapExports" \in Repairs THEN FoldDown(keep, t, theirs) ELSE t

(* Handles the failure of rank `who` (MDCache::handle_mds_failure). This   *)
(* rank expects a new resolve and a new rejoin from it. It ends the failed *)
(* rank's requests, and its own requests stop waiting for that rank.       *)
LOCAL HandleMdsFailure(t, who) ==
    LET again == [t EXCEPT !.mds.recovery.resolveGather = @ \cup {who},
                           !.mds.recovery.rejoinGather = @ \cup {who},
                           !.mds.recovery.rejoinSent = @ \ {who},
                           !.mds.recovery.rejoinAckSent = @ \ {who},
                           !.mds.recovery.rejoinAckGather = @ \ {who}]
        forgotten == IF ForgetRejoinedCaps
                     THEN [again EXCEPT !.mds.sessionMap.rejoin.capImports = ForgetCapImports(@, who)]
                     ELSE again
        handled == HandleMdsFailureOrStop(ForgetCapExports(forgotten, who), who)
        ended == ForgetSlave(EndSlaveRequestsOf(handled, who), who)
    IN LoseTableQueries(KickOpenInoPeers(ended, who), who)

(* Whether rank q was up in the old map, and has another incarnation in    *)
(* the new map.                                                            *)
LOCAL Replaced(old, new, q) == UpIn(old, q) /\ new.incarnation[q] # old.incarnation[q]
LOCAL Joined(old, q) == ~UpIn(old, q)

(* The states in which other ranks may next see a rank that had stopped. *)
LOCAL Comeback == {"starting", "active"} \cup (IF AcceptStopping THEN {"stopping"} ELSE {})

(* Stops waiting for the rejoin ack of a rank that has stopped and started *)
(* again between two maps (repair ForgetStopped).                          *)
LOCAL ForgetAck(t, q) == IF ForgetStopped THEN [t EXCEPT !.mds.recovery.rejoinAckGather = @ \ {q}] ELSE t

LOCAL SeeReplaced(t, q) ==
    CASE t.mds.map.state[q] \in {"replay", "resolve"} -> HandleMdsFailure(t, q)
      [] t.mds.map.state[q] \in Comeback -> HandleMdsFailureOrStop(ForgetAck(t, q), q)
      [] OTHER -> Check(t, FALSE, "HandleMdsMapIncarnation")

LOCAL SeeJoined(t, q) ==
    CASE t.mds.map.state[q] \in {"replay", "resolve"} -> HandleMdsFailure(t, q)
      [] t.mds.map.state[q] \in Comeback -> t
      [] OTHER -> Check(t, FALSE, "HandleMdsMapJoined")

LOCAL SeeUp(t, old, q) ==
    IF Replaced(old, t.mds.map, q) THEN SeeReplaced(t, q)
    ELSE IF Joined(old, q) THEN SeeJoined(t, q) ELSE t

LOCAL SeeFailures(t, old) ==
    LET new == t.mds.map
        started(q) == "ContinueAfterStop" \in Repairs /\ old.state[q] = "stopped"
        failed == {q \in Ranks : new.state[q] = "failed" /\ (UpIn(old, q) \/ started(q))}
        up == {q \in Ranks \ {t.mds.rank} : UpIn(new, q)}
        see(x, q) == SeeUp(x, old, q)
    IN FoldRanks(see, FoldRanks(HandleMdsFailure, t, failed), up)

(* The ranks other than r that have restarted between the two maps. They   *)
(* need the resolves again.                                                *)
LOCAL Restarted(old, new, r) ==
    {q \in Ranks \ {r} :
        \/ UpIn(new, q) /\ Replaced(old, new, q)
        \/ Joined(old, q) /\ new.state[q] \in {"replay", "resolve"}}

(* The stopped ranks that a recovery no longer waits for (repair           *)
(* ForgetStopped). In Nautilus a recovery keeps waiting for them.          *)
LOCAL Gone(t) == IF ForgetStopped THEN {q \in Ranks : t.mds.map.state[q] = "stopped"} ELSE {}

LOCAL ForgetRanks(t, gone) ==
    [t EXCEPT !.mds.recovery.recoverySet = @ \ gone,
              !.mds.recovery.resolveGather = @ \ gone,
              !.mds.recovery.rejoinGather = @ \ gone,
              !.mds.recovery.rejoinAckGather = @ \ gone]

(* Adds failed and recovering ranks back to the recovery set (repair       *)
(* ForgetStopped). A rank that was stopped or starting is in no recovery   *)
(* set, but once it has failed, a recovering rank must wait for it again.  *)
LOCAL Recall(t) ==
    LET back == {q \in Ranks \ {t.mds.rank} : t.mds.map.state[q] \in {"failed"} \cup Recovering}
    IN IF ForgetStopped /\ State(t.mds) \in Recovering
       THEN [t EXCEPT !.mds.recovery.recoverySet = @ \cup back] ELSE t

(* Reef computes the recovery set when the rank enters resolve             *)
(* (MDSRank::resolve_start). Nautilus keeps the set from its replay.       *)
LOCAL RenewRecoverySet(t, old) ==
    IF Reef /\ State(t.mds) = "resolve" /\ old.state[t.mds.rank] # "resolve"
    THEN [t EXCEPT !.mds.recovery.recoverySet = Others(t.mds.map, t.mds.rank)] ELSE t

(* Enters reconnect, which a rank without sessions leaves as soon as it    *)
(* has the snapshot table (MDSRank::reconnect_start).                      *)
LOCAL EnterReconnect(t) ==
    MaybeReconnectDone(ReconnectClients([t EXCEPT !.mds.recovery = Drop(@, {"resolveDone"})]))

LOCAL EnterRejoin(t) ==
    [t EXCEPT !.mds.recovery.rejoinGather = t.mds.recovery.recoverySet, !.mds.recovery.rejoinAckGather = {}]

(* Drops the caps from rejoins that have not been imported, since they     *)
(* never will be (MDCache::export_remaining_imported_caps). Ceph's message *)
(* about them names a cap without an id, which no client has, so the model *)
(* omits it.                                                               *)
LOCAL ForgetRejoin(t) ==
    LET rejoin == t.mds.sessionMap.rejoin
        left == IF OpenRejoinSessions /\ OpensRejoined(t.mds) THEN rejoin.capImports ELSE Empty
    IN [t EXCEPT !.mds.sessionMap.rejoin = [NoRejoin EXCEPT !.capImports = left]]

LOCAL ActiveStart(t) == WakeAll(ForgetRejoin(AnswerOwed(t)), "Active")

LOCAL EnterState(t, old) ==
    LET state == State(t.mds)
        set == t.mds.recovery.recoverySet
    IN CASE state = old.state[t.mds.rank] -> t
         [] state = "resolve" -> [t EXCEPT !.mds.recovery.resolveGather = set]
         [] state = "reconnect" -> EnterReconnect(t)
         [] state = "rejoin" -> OpenMissingInos(EnterRejoin(t))
         [] state = "active" -> ActiveStart(t)
         [] state = "stopping" /\ old.state[t.mds.rank] # "active" -> ActiveStart(t)
         [] OTHER -> t

(* Sends the resolves once all recovering ranks have reached resolve.      *)
(* `forgotten` is whether this rank has just stopped waiting for a stopped *)
(* rank.                                                                   *)
LOCAL JoinResolve(t, old, forgotten) ==
    LET new == t.mds.map
        r == t.mds.rank
        begins == IsResolving(new) /\ (~IsResolving(old) \/ Restarted(old, new, r) # {})
        entered == State(t.mds) = "resolve" /\ old.state[r] # "resolve"
        sent == IF begins THEN SendResolves([t EXCEPT !.mds.recovery.recoverySet = Others(new, r)]) ELSE t
        joined == ResendTableQuery(sent)
    IN IF (FinishEmptyResolve /\ entered) \/ forgotten THEN MaybeResolveFinish(joined) ELSE joined

LOCAL JoinRejoin(t, old, forgotten) ==
    LET r == t.mds.recovery
        begins == State(t.mds) \in AtLeastRejoin /\ IsRejoining(t.mds.map) /\ ~IsRejoining(old)
        all == State(t.mds) = "rejoin" /\ r.rejoinGather = {} /\ ~r.rejoinsPending
    IN IF begins THEN RejoinSendRejoins(t)
       ELSE IF forgotten /\ all THEN RejoinGatherFinish(t) ELSE t

(* The other ranks that can answer requests, and that could not in the old *)
(* map or have restarted since.                                            *)
LOCAL AnswerAgain(m, old) ==
    {q \in Ranks \ {m.rank} :
        /\ m.map.state[q] \in AtLeastRejoin
        /\ old.state[q] \notin AtLeastRejoin \/ m.map.incarnation[q] # old.incarnation[q]}

(* Repeats the discovers that were sent to ranks that can answer again. *)
LOCAL SeeRecovered(t, old) == KickDiscovers(t, AnswerAgain(t.mds, old))

(* Continues the look-ups by inode number when a rank becomes able to      *)
(* answer, or is no longer awaited because it has stopped.                 *)
LOCAL SeePeers(t, old) ==
    IF old.state[t.mds.rank] # "rejoin" THEN t
    ELSE FoldRanks(KickOpenInoPeers, t, AnswerAgain(t.mds, old) \cup Gone(t))

(* Retries the aborted requests that waited for a rank to become active    *)
(* again. With the repair ForgetDeparted, the rank may also have stopped.  *)
LOCAL SeeActive(t, old) ==
    LET new == t.mds.map
        isBack(q) ==
            /\ new.state[q] \in Serving
            /\ old.state[q] \notin Serving \/ new.incarnation[q] # old.incarnation[q]
        hasLeft(q) == "ForgetDeparted" \in Repairs /\ new.state[q] = "stopped"
    IN IF State(t.mds) \in Serving THEN RetryAborted(t, {q \in Ranks : isBack(q) \/ hasLeft(q)}) ELSE t

(* Removes from all replica maps the ranks that have stopped, even if they *)
(* have started again since the old map (repair DropStoppedReplicas).      *)
LOCAL DropStopped(t, old) ==
    LET new == t.mds.map
        left == {q \in Ranks : \/ new.state[q] = "stopped"
                               \/ Replaced(old, new, q) /\ new.state[q] \in {"starting"} \cup Serving}
    IN IF ~DropStoppedReplicas \/ left = {} THEN t
       ELSE [t EXCEPT !.mds.cache = TLCEval([d \in DOMAIN @ |-> [@[d] EXCEPT !.replicas = Drop(@, left)]])]

(* Processes the export queue when the cluster is no longer degraded       *)
(* (repair ResumeAfterCancel).                                             *)
LOCAL ResumeQueue(t, old) ==
    IF ResumeAfterCancel /\ IsDegraded(old) /\ ~Degraded(t.mds) THEN MaybeDoQueuedExport(t) ELSE t

LOCAL SeeStopped(t, old) ==
    LET stopped == {q \in Ranks : t.mds.map.state[q] = "stopped" /\ old.state[q] # "stopped"}
    IN IF State(t.mds) \in Serving THEN FoldRanks(HandleMdsFailureOrStop, t, stopped) ELSE t

(***************************************************************************)
(* The repair ForgetDeparted. One map can report several departures, which *)
(* the rank handles in turn. It first removes all of them from the         *)
(* bystanders that it has yet to notify of an outcome. It also drops the   *)
(* imports that were reported by a rank whose recovery has ended.          *)
(***************************************************************************)
LOCAL ForgetDepartures(t, old) ==
    LET new == t.mds.map
        stayed == {q \in Ranks : UpIn(new, q) /\ new.incarnation[q] = old.incarnation[q]}
        recovering == {q \in stayed : new.state[q] \in Recovering}
        export(e) == IF e.state \in {"WARNING", "EXPORTING"} THEN [e EXCEPT !.notifyAckWaiting = @ \cap stayed] ELSE e
        import(e) == IF e.state \in {"DISCOVERING", "DISCOVERED", "ANNOUNCING", "ABORTING"} THEN e
                     ELSE [e EXCEPT !.bystanders = @ \cap stayed]
    IN IF "ForgetDeparted" \notin Repairs THEN t
       ELSE [t EXCEPT !.mds.recovery.otherAmbiguousImports = Drop(@, Ranks \ recovering),
                      !.mds.exports = TLCEval([d \in DOMAIN @ |-> export(@[d])]),
                      !.mds.imports = TLCEval([d \in DOMAIN @ |-> import(@[d])])]

(* Whether the map shows this rank as stopping, although the rank has      *)
(* skipped the map in which it was active. In Nautilus a starting rank     *)
(* then fails an assertion, and a rank in rejoin respawns; in Reef both    *)
(* respawn. The model treats each case as an assertion failure.            *)
LOCAL SkipsActive(m, map) == map.state[m.rank] = "stopping" /\ State(m) \notin Serving

(* Whether the repair RespawnReadonlyImporter halts this rank.             *)
HindersStop(m) ==
    /\ "RespawnReadonlyImporter" \in Repairs
    /\ m.readonly /\ State(m) = "active" /\ SomeIn(m.map, {"stopping"})

(***************************************************************************)
(* HandleMdsMap(r, k)      WHO: any rank                                   *)
(* CEPH: MDSRank::handle_mds_map                                           *)
(* The rank takes the k-th map of its queue and skips the earlier maps. It *)
(* handles, in this order: ranks that failed or were replaced; its own new *)
(* state; resolves and rejoins, if all ranks are ready for them; requests  *)
(* to recovered ranks; ranks that stopped; messages that Reef has held     *)
(* back; contexts that wait for a map. A rank that is starting or          *)
(* replaying only stores the map, so it does not notice failures.          *)
(***************************************************************************)
SeeMap(t, map) ==
    LET old == t.mds.map
        seen == ForgetDepartures([t EXCEPT !.mds.map = map], old)
        failures == RenewRecoverySet(SeeFailures(seen, old), old)
        r == failures.mds.recovery
        gone == Gone(seen)
        entered == EnterState(Recall(ForgetRanks(failures, gone)), old)
        awaited == IF State(seen.mds) = "resolve" /\ State(t.mds) # "resolve" THEN r.recoverySet
                   ELSE r.resolveGather
        resolving == JoinResolve(entered, old, gone \cap awaited # {})
        rejoins == gone \cap (r.rejoinGather \cup r.rejoinAckGather)
        rejoining == JoinRejoin(resolving, old, rejoins # {})
        stopped == SeeStopped(OpenRoot(SeeActive(SeePeers(SeeRecovered(rejoining, old), old), old), old), old)
        handled == ResumeQueue(FailDiscovers(DropStopped(stopped, old)), old)
    IN IF SkipsActive(t.mds, map) /\ ~PassThroughActive THEN Check(seen, FALSE, "HandleMdsMapStopping")
       ELSE IF HindersStop(seen.mds) THEN [seen EXCEPT !.killed = TRUE]
       ELSE WakeAll(IF map.state[t.mds.rank] \in AtLeastResolve THEN SendDeferred(handled) ELSE seen, "Map")

HandleMdsMap(r, k) ==
    /\ k <= Len(maps[r])
    /\ Idle(r)
    /\ Apply(r, SeeMap(Begin(mds[r]), maps[r][k]), net, [maps EXCEPT ![r] = SubSeq(@, k + 1, Len(@))])
    /\ UNCHANGED budget
=============================================================================
