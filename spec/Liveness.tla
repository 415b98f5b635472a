------------------------------ MODULE Liveness ------------------------------
(***************************************************************************)
(* Liveness: every migration, recovery and stop terminates, under weak     *)
(* fairness of each source of steps. The sources are each channel, journal *)
(* and context queue, the clients and their flushes, requests, maps and    *)
(* the boots that they cause, the monitor, the halt of a failed rank, and  *)
(* the shutdown passes of a stopping rank.                                 *)
(*                                                                         *)
(* Each temporal property has negative controls: it must fail if one       *)
(* source is not fair, or if the importer does not wait for its journal.   *)
(*                                                                         *)
(* If budgets only shrink and counters only grow, the state graph has no   *)
(* cycle. These properties then make the same claim about terminal states  *)
(* as RestInv.                                                             *)
(*                                                                         *)
(* "P ends" is written []<>~P, which is equivalent to P ~> ~P. For each ~> *)
(* TLC builds a separate graph and evaluates all fairness conditions       *)
(* again, whereas formulas of the form []<> share one graph.               *)
(***************************************************************************)
EXTENDS Reachability
LOCAL Msg == INSTANCE MdsMessages

(* The steps of each source. Their common guard comes first, since TLC     *)
(* evaluates these actions for every transition.                           *)
LOCAL Message(r, p) ==
    /\ net[p][r] # <<>>
    /\ \/ HandleExportDiscover(r, p) \/ HandleExportDiscoverAck(r, p)
       \/ HandleExportPrep(r, p) \/ HandleExportPrepAck(r, p)
       \/ HandleExportNotify(r, p) \/ HandleExportNotifyAck(r, p)
       \/ HandleExportDir(r, p) \/ HandleExportAck(r, p)
       \/ HandleExportFinish(r, p) \/ HandleExportCancel(r, p)
       \/ HandleDiscover(r, p) \/ HandleDiscoverReply(r, p) \/ HandleDentryLink(r, p)
       \/ HandleCacheExpire(r, p) \/ HandleSnapUpdate(r, p) \/ HandleResolve(r, p)
       \/ HandleTableQuery(r, p) \/ HandleTableQueryReply(r, p)
       \/ HandleGatherCaps(r, p) \/ HandleExportCaps(r, p) \/ HandleExportCapsAck(r, p)
       \/ HandleOpenIno(r, p) \/ HandleOpenInoReply(r, p)
       \/ HandleCacheRejoin(r, p) \/ HandleCacheRejoinAck(r, p)
       \/ HandleSlaveAuthPin(r, p) \/ HandleSlaveAuthPinAck(r, p)
       \/ HandleExportAuthPin(r, p) \/ HandleExportAuthPinAck(r, p)
       \/ HandleExportRequestFinish(r, p)
       \/ DropStale(r, p)

LOCAL Context(r) ==
    /\ mds[r].contexts # <<>>
    /\ \/ DispatchExportDir(r) \/ ExportFrozen(r)
       \/ ResumeExportDiscover(r) \/ ResumeExportPrep(r)
       \/ RetryDiscover(r) \/ RetryDiscoverPath(r) \/ RetrySlaveAuthPin(r)
       \/ RetryExportDir(r) \/ RetryRequest(r) \/ RetryCapRelease(r) \/ RetryClientSession(r)
       \/ EndLookUp(r)

LOCAL JournalStep(r) ==
    /\ mds[r].journal # <<>>
    /\ \/ ExportGoSynced(r) \/ ImportLoggedStart(r) \/ ExportLoggedFinish(r) \/ JournalSafe(r)
       \/ SessionLogged(r) \/ LoggedImportCaps(r) \/ RejoinOpenSessionsFinish(r)

LOCAL OwesClientStep(r) ==
    \/ OwesFlush(r) \/ OwesClient(r) \/ OwesReconnect(r)
    \/ Alive /\ \E c \in Clients : calls[c][r].down # <<>>
    \/ Alive /\ monitor.map.state[r] = "stopped" /\ \E c \in Clients : r \in DOMAIN clients[c].sessions

LOCAL ClientStep(r) ==
    \/ \E d \in Dirs : ExportSessionsFlushed(r, d)
    \/ \E c \in Clients : HandleClientSession(r, c) \/ HandleAccept(r, c) \/ HandleCapRelease(r, c)
    \/ \E c \in Clients : FindIdleSessions(r, c) \/ KillSession(r, c) \/ ApplyBlacklist(r, c)
    \/ \E c \in Clients : HandleClientReconnect(r, c) \/ ReconnectTick(r, c) \/ ClientReconnect(c, r)
    \/ \E c \in Clients : ClientHandleSession(c, r) \/ ClientHandleCaps(c, r) \/ DropCall(c, r)
    \/ \E c \in Clients : ClientHandleMdsMap(c, r)

LOCAL Request(r) ==
    \/ \E d \in Dirs : AuthUnpin(r, d) \/ ReleaseLock(r, d) \/ DirCommitted(r, d)
    \/ \E d \in DOMAIN Scatters(mds[r]), p \in Ranks : ScatterAcked(r, d, p)

(* Weak fairness: a source that stays enabled keeps taking steps. Each     *)
(* formula is WF_vars of the source's steps, with ENABLED written out as   *)
(* in module Owing.                                                        *)
LOCAL FairChannel(r, p) == []<>~OwesMessage(r, p) \/ []<><<Message(r, p)>>_vars
LOCAL FairQueue(r) == []<>~OwesContext(r) \/ []<><<Context(r)>>_vars
LOCAL FairJournal(r) == []<>~OwesJournal(r) \/ []<><<JournalStep(r)>>_vars
LOCAL FairFlush(r) == []<>~OwesClientStep(r) \/ []<><<ClientStep(r)>>_vars
LOCAL FairRequest(r) == []<>~OwesRequest(r) \/ []<><<Request(r)>>_vars

(* The fairness conditions have names so that a module that extends this   *)
(* one can combine them.                                                   *)
Channels == \A r \in Ranks, p \in Ranks : FairChannel(r, p)
Queues == \A r \in Ranks : FairQueue(r)
Journals == \A r \in Ranks : FairJournal(r)
Flushes == \A r \in Ranks : FairFlush(r)
Requests == \A r \in Ranks : FairRequest(r)

LOCAL SeeMap_(r) == maps[r] # <<>> /\ \E k \in Unseen : HandleMdsMap(r, k) \/ BootStart(r, k)
Maps == \A r \in Ranks : []<>~OwesMap(r) \/ []<><<SeeMap_(r)>>_vars

LOCAL Publish_ ==
    \E r \in Ranks :
        \/ PublishStopped(r) \/ PublishFailed(r) \/ PublishReplay(r) \/ PublishWanted(r)
        \/ \E p \in Ranks : PublishTarget(r, p)

Monitor == []<>~OwesPublishing \/ []<><<Publish_>>_vars

Halts == \A r \in Ranks : []<>~OwesHalt(r) \/ []<><<Halt(r)>>_vars

LOCAL Shutdown(r) ==
    /\ State(mds[r]) = "stopping"
    /\ \/ ShutdownExport(r) \/ ShutdownSessions(r) \/ ShutdownPass(r)
       \/ \E d \in Dirs : ShutdownTrimDirfrag(r, d) \/ ShutdownTrimInode(r, d) \/ ShutdownTrimEmptyImport(r, d)

Shutdowns == \A r \in Ranks : []<>~OwesShutdown(r) \/ []<><<Shutdown(r)>>_vars

FairSpec == Spec /\ Channels /\ Queues /\ Journals /\ Flushes /\ Requests /\ Maps /\ Monitor /\ Halts /\ Shutdowns
WithoutChannels == Spec /\ Queues /\ Journals /\ Flushes /\ Requests /\ Maps /\ Monitor /\ Halts /\ Shutdowns
WithoutQueues == Spec /\ Channels /\ Journals /\ Flushes /\ Requests /\ Maps /\ Monitor /\ Halts /\ Shutdowns
WithoutJournals == Spec /\ Channels /\ Queues /\ Flushes /\ Requests /\ Maps /\ Monitor /\ Halts /\ Shutdowns
WithoutFlushes == Spec /\ Channels /\ Queues /\ Journals /\ Requests /\ Maps /\ Monitor /\ Halts /\ Shutdowns
WithoutRequests == Spec /\ Channels /\ Queues /\ Journals /\ Flushes /\ Maps /\ Monitor /\ Halts /\ Shutdowns
WithoutMaps == Spec /\ Channels /\ Queues /\ Journals /\ Flushes /\ Requests /\ Monitor /\ Halts /\ Shutdowns
WithoutMonitor == Spec /\ Channels /\ Queues /\ Journals /\ Flushes /\ Requests /\ Maps /\ Halts /\ Shutdowns
WithoutHalts == Spec /\ Channels /\ Queues /\ Journals /\ Flushes /\ Requests /\ Maps /\ Monitor /\ Shutdowns
WithoutShutdowns == Spec /\ Channels /\ Queues /\ Journals /\ Flushes /\ Requests /\ Maps /\ Monitor /\ Halts

(* Every export ends, successfully or not.                                 *)
(* Without it: a subtree stays frozen, and its clients hang.               *)
ExportEndsProp == \A r \in Ranks, d \in Dirs : []<>(d \notin DOMAIN mds[r].exports)

(* Every import ends, successfully or not.                                 *)
(* Without it: a rank can neither export the subtree again nor stop.       *)
ImportEndsProp == \A r \in Ranks, d \in Dirs : []<>(d \notin DOMAIN mds[r].imports)

(* Every recovering rank finishes its recovery, or fails again.            *)
(* Without it: the cluster stays degraded, and nothing can migrate.        *)
RecoveryEndsProp == \A r \in Ranks : []<>(monitor.map.state[r] \notin Recovering)

(* Whether rank r is stopping, and no exhausted budget keeps it from       *)
(* making progress.                                                        *)
LOCAL MustStop(r) ==
    LET m == mds[r]
    IN /\ monitor.map.state[r] = "stopping"
       /\ budget.drains = 0 => ~\E d \in Held(m) : MayDrain(m, d) \/ MayTrimEmptyImport(m, d)
       /\ budget.standbys = 0 => ~SomeIn(monitor.map, {"failed"})

(* Every stopping rank stops or fails, unless the model's budgets leave no *)
(* export for one of its subtrees, or no standby for a failed rank.        *)
(* Without it: max_mds cannot be lowered.                                  *)
StopEndsProp == \A r \in Ranks : []<>~MustStop(r)

---------------------------------------------------------------------------
(* Negative control: the importer acknowledges a subtree without caps      *)
(* before its EImportStart is durable.                                     *)
LOCAL Impatient(r) ==
    /\ Idle(r)
    /\ mds[r].journal # <<>> /\ Head(mds[r].journal).kind = "EImportStart"
    /\ LET entry == Head(mds[r].journal)
           import == mds[r].imports[entry.dir]
           ack == [Msg!MExportDirAck(entry.dir, import.tid, Empty) EXCEPT
                      !.sender = mds[r].incarnation, !.receiver = mds[r].map.incarnation[entry.from]]
           acking == [state |-> "ACKING", peer |-> import.peer, tid |-> import.tid, bounds |-> import.bounds,
                      bystanders |-> import.bystanders, peerExports |-> import.peerExports,
                      sessions |-> entry.sessions]
       IN /\ import.state = "LOGGINGSTART"
          /\ mds' = [mds EXCEPT ![r].imports[entry.dir] = acking]
          /\ net' = [net EXCEPT ![r][entry.from] = Append(@, ack)]
          /\ UNCHANGED <<maps, monitor, clients, calls, budget>>

WithoutWaiting == Init /\ [][Next \/ \E r \in Ranks : Impatient(r)]_vars
=============================================================================
