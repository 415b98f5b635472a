package tern.kernel;

import tern.kernel.bystander.Believe;
import tern.kernel.cache.Answering;
import tern.kernel.cache.Discovery;
import tern.kernel.cache.EarlyTrimming;
import tern.kernel.cache.Snapshots;
import tern.kernel.cache.Trimming;
import tern.kernel.environment.RemotePins;
import tern.kernel.environment.Renaming;
import tern.kernel.environment.Replicating;
import tern.kernel.environment.Requests;
import tern.kernel.environment.Scattering;
import tern.kernel.environment.Waits;
import tern.kernel.environment.Wishes;
import tern.kernel.exporting.Cancel;
import tern.kernel.exporting.Dispatch;
import tern.kernel.exporting.Finish;
import tern.kernel.exporting.Freeze;
import tern.kernel.exporting.Prep;
import tern.kernel.exporting.Transfer;
import tern.kernel.exporting.Warn;
import tern.kernel.failure.Halting;
import tern.kernel.importing.Abandon;
import tern.kernel.importing.Conclude;
import tern.kernel.importing.Discover;
import tern.kernel.importing.Open;
import tern.kernel.importing.Take;
import tern.kernel.journal.Entry;
import tern.kernel.pinning.RemotePinning;
import tern.kernel.recovery.Boot;
import tern.kernel.recovery.Claims;
import tern.kernel.recovery.Opening;
import tern.kernel.recovery.Rejoins;
import tern.kernel.recovery.Segment;
import tern.kernel.recovery.TableQueries;
import tern.kernel.session.Blacklisting;
import tern.kernel.session.CapExports;
import tern.kernel.session.CapReleases;
import tern.kernel.session.Reconnecting;
import tern.kernel.session.RejoinedCaps;
import tern.kernel.session.Sessions;
import tern.kernel.stopping.Maps;
import tern.kernel.stopping.Shutdown;

/// The protocol at one rank. It dispatches each event to its handler, in the order of the spec's
/// `Next`.
public final class Kernel {
  private Kernel() {}

  /// Applies an event and its input to the state of one rank, and returns the outcome. TLA+:
  /// `Next`. Ceph: `Migrator::dispatch`.
  public static Transition step(Rules rules, Mds mds, Event.AtRank event, Input input) {
    var turn = Turn.of(rules, mds);
    return switch (event) {
      // The exporter locks the path, and pins it at other ranks.
      case Event.DispatchExportDir _ ->
          turn.runContext(Context.DispatchExportDir.class, Dispatch::dispatchExportDir);
      case Event.HandleExportAuthPin e ->
          turn.receive(
              e, input, Message.MMDSExportAuthPin.class, RemotePinning::handleExportAuthPin);
      case Event.HandleExportAuthPinAck e ->
          turn.receive(
              e, input, Message.MMDSExportAuthPinAck.class, Dispatch::handleExportAuthPinAck);
      case Event.HandleExportRequestFinish e ->
          turn.receive(
              e,
              input,
              Message.MMDSExportRequestFinish.class,
              RemotePinning::handleExportRequestFinish);

      // A migration, from the offer to the commit and the finish.
      case Event.HandleExportDiscover e ->
          turn.receive(e, input, Message.MExportDirDiscover.class, Discover::handleExportDiscover);
      case Event.ResumeExportDiscover _ ->
          turn.runContext(Context.ResumeExportDiscover.class, Discover::resumeExportDiscover);
      case Event.HandleExportDiscoverAck e ->
          turn.receive(
              e, input, Message.MExportDirDiscoverAck.class, Freeze::handleExportDiscoverAck);
      case Event.ExportFrozen _ -> turn.runContext(Context.ExportFrozen.class, Prep::exportFrozen);
      case Event.ExportSessionsFlushed(_, var d) -> Prep.exportSessionsFlushed(turn, d);
      case Event.HandleExportPrep e ->
          turn.receive(e, input, Message.MExportDirPrep.class, Open::handleExportPrep);
      case Event.ResumeExportPrep _ ->
          turn.runContext(Context.ResumeExportPrep.class, Open::resumeExportPrep);
      case Event.HandleExportPrepAck e ->
          turn.receive(e, input, Message.MExportDirPrepAck.class, Warn::handleExportPrepAck);
      case Event.HandleExportNotify e ->
          turn.receive(e, input, Message.MExportDirNotify.class, Believe::handleExportNotify);
      case Event.HandleExportNotifyAck e ->
          turn.receive(e, input, Message.MExportDirNotifyAck.class, Finish::handleExportNotifyAck);
      case Event.ExportGoSynced _ -> turn.complete(Entry.ExportGo.class, Transfer::exportGoSynced);
      case Event.HandleExportDir e ->
          turn.receive(e, input, Message.MExportDir.class, Take::handleExportDir);
      case Event.RetryExportDir _ ->
          turn.runContext(Context.RetryExportDir.class, Take::retryExportDir);
      case Event.ImportLoggedStart _ ->
          turn.complete(Entry.EImportStart.class, Take::importLoggedStart);
      case Event.HandleExportAck e ->
          turn.receive(e, input, Message.MExportDirAck.class, Transfer::handleExportAck);
      case Event.ExportLoggedFinish _ ->
          turn.complete(Entry.EExport.class, Finish::exportLoggedFinish);
      case Event.HandleExportFinish e ->
          turn.receive(e, input, Message.MExportDirFinish.class, Conclude::handleExportFinish);
      case Event.JournalSafe _ -> turn.complete(Conclude::isAwaitedByNobody, Conclude::journalSafe);

      // The cancellation of a migration.
      case Event.FindStaleExportFreeze(_, var d) -> Cancel.findStaleExportFreeze(turn, d);
      case Event.HandleExportCancel e ->
          turn.receive(e, input, Message.MExportDirCancel.class, Abandon::handleExportCancel);

      // Ranks fetch, update and drop replicas.
      case Event.HandleDiscover e ->
          turn.receive(e, input, Message.MDiscover.class, Answering::handleDiscover);
      case Event.RetryDiscover _ ->
          turn.runContext(Context.RetryDiscover.class, Answering::retryDiscover);
      case Event.HandleDiscoverReply e ->
          turn.receive(e, input, Message.MDiscoverReply.class, Discovery::handleDiscoverReply);
      case Event.RetryDiscoverPath _ ->
          turn.runContext(Context.RetryDiscoverPath.class, Discovery::retryDiscoverPath);
      case Event.EndLookUp _ -> turn.runContext(Context.EndLookUp.class, Replicating::endLookUp);
      case Event.HandleDentryLink e ->
          turn.receive(e, input, Message.MDentryLink.class, Replicating::handleDentryLink);
      case Event.HandleCacheExpire e ->
          turn.receive(e, input, Message.MCacheExpire.class, Trimming::handleCacheExpire);
      case Event.HandleSnapUpdate e ->
          turn.receive(e, input, Message.MMDSSnapUpdate.class, Snapshots::handleSnapUpdate);

      // Clients' requests that need an auth pin or wait for a freeze.
      case Event.HandleSlaveAuthPin e ->
          turn.receive(e, input, Message.MMDSSlaveAuthPin.class, RemotePins::handleSlaveAuthPin);
      case Event.RetrySlaveAuthPin _ ->
          turn.runContext(Context.RetrySlaveAuthPin.class, RemotePins::retrySlaveAuthPin);
      case Event.RetryRequest _ -> turn.runContext(Context.RetryRequest.class, Waits::retryRequest);
      case Event.HandleSlaveAuthPinAck e ->
          turn.receive(
              e, input, Message.MMDSSlaveAuthPinAck.class, RemotePins::handleSlaveAuthPinAck);

      // Recovery: the ranks agree on owners, and then on replicas.
      case Event.HandleResolve e ->
          turn.receive(e, input, Message.MMDSResolve.class, Claims::handleResolve);
      case Event.HandleTableQuery e ->
          turn.receive(e, input, Message.MMDSTableQuery.class, TableQueries::handleTableQuery);
      case Event.HandleTableQueryReply e ->
          turn.receive(
              e, input, Message.MMDSTableQueryReply.class, TableQueries::handleTableQueryReply);
      case Event.HandleOpenIno e ->
          turn.receive(e, input, Message.MMDSOpenIno.class, Opening::handleOpenIno);
      case Event.HandleOpenInoReply e ->
          turn.receive(e, input, Message.MMDSOpenInoReply.class, Opening::handleOpenInoReply);
      case Event.HandleCacheRejoin e ->
          turn.when("~AwaitsReversal(mds[r])", m -> !Rejoins.awaitsReversal(rules, m))
              .receive(e, input, Message.MMDSCacheRejoin.class, Rejoins::handleCacheRejoin);
      case Event.HandleCacheRejoinAck e ->
          turn.receive(e, input, Message.MMDSCacheRejoinAck.class, Rejoins::handleCacheRejoinAck);

      // Messages that are outdated, or that a lag, a rename or a split has affected.
      case Event.DropStale(_, var p) -> turn.dropStale(p, input);
      case Event.AdvanceQueues(_, var p) -> Trimming.advanceQueues(turn, p, input);
      case Event.FailExportDiscover e -> Renaming.failExportDiscover(turn, e, input);
      case Event.HandleAckAfterSplit e -> Renaming.handleAckAfterSplit(turn, e, input);

      // A rank learns of a new map, or boots.
      case Event.HandleMdsMap _ -> Maps.handleMdsMap(turn, input);
      case Event.BootStart _ -> Boot.bootStart(turn, input);

      // A rank stops cleanly.
      case Event.ShutdownExport _ -> Shutdown.shutdownExport(turn);
      case Event.ShutdownTrimDirfrag(_, var d) -> Shutdown.shutdownTrimDirfrag(turn, d);
      case Event.ShutdownTrimInode(_, var d) -> Shutdown.shutdownTrimInode(turn, d);
      case Event.ShutdownTrimEmptyImport(_, var d) -> Shutdown.shutdownTrimEmptyImport(turn, d);
      case Event.ShutdownSessions _ -> Shutdown.shutdownSessions(turn);
      case Event.ShutdownPass(_) -> Shutdown.shutdownPass(turn);

      // Work that has held up a migration ends.
      case Event.AuthUnpin(_, var d) -> Requests.authUnpin(turn, d);
      case Event.ReleaseLock(_, var d) -> Requests.releaseLock(turn, d);
      case Event.DirCommitted(_, var d) -> Requests.dirCommitted(turn, d);
      case Event.ScatterAcked(_, var d, var p) -> Scattering.scatterAcked(turn, d, p);

      // A rank handles its clients' sessions.
      case Event.HandleClientSession e -> turn.hear(e, input, Sessions::handleClientSession);
      case Event.RetryClientSession _ ->
          turn.runContext(Context.RetryClientSession.class, Sessions::retryClientSession);
      case Event.HandleAccept e -> turn.hear(e, input, Sessions::handleAccept);
      case Event.FindIdleSessions(_, var c) -> Sessions.findIdleSessions(turn, c, input);
      case Event.KillSession(_, var c) -> Sessions.killSession(turn, c, input);
      case Event.ApplyBlacklist(_, var c) -> Blacklisting.applyBlacklist(turn, c, input);
      case Event.SessionLogged _ -> turn.complete(Entry.ESession.class, Sessions::sessionLogged);

      // Caps move outside a migration, or are released.
      case Event.HandleGatherCaps e ->
          turn.receive(e, input, Message.MGatherCaps.class, CapExports::handleGatherCaps);
      case Event.HandleExportCaps e ->
          turn.receive(e, input, Message.MExportCaps.class, CapExports::handleExportCaps);
      case Event.LoggedImportCaps _ ->
          turn.complete(Entry.ESessions.class, CapExports::loggedImportCaps);
      case Event.RejoinOpenSessionsFinish _ ->
          turn.complete(Entry.ERejoinSessions.class, Rejoins::rejoinOpenSessionsFinish);
      case Event.HandleExportCapsAck e ->
          turn.receive(e, input, Message.MExportCapsAck.class, CapExports::handleExportCapsAck);
      case Event.HandleCapRelease e -> turn.hear(e, input, CapReleases::handleCapRelease);
      case Event.RetryCapRelease _ ->
          turn.runContext(Context.RetryCapRelease.class, CapReleases::retryCapRelease);

      // A recovering rank waits for its clients.
      case Event.HandleClientReconnect e ->
          turn.hear(e, input, Reconnecting::handleClientReconnect);
      case Event.ReconnectTick e ->
          input instanceof Input.Lease(var over)
              ? Reconnecting.reconnectTick(turn, e.c(), over)
              : turn.hear(e, input, Reconnecting::reconnectTick);

      // Optional events (TLA+: `Environment`). The balancer starts or queues an export.
      case Event.ExportDir(_, var d, var p) -> Wishes.exportDir(turn, d, p);
      case Event.ExportDirNicely(_, var d, var p) -> Wishes.exportDirNicely(turn, d, p);
      case Event.ClearExportQueue _ -> Wishes.clearExportQueue(turn);
      case Event.HandleConfChange(_, var n) -> Wishes.handleConfChange(turn, n);

      // Requests, locks and errors that hold up a migration.
      case Event.AuthPin(_, var d) -> Requests.authPin(turn, d);
      case Event.BeginRequest(_, var d, var x) -> RemotePins.beginRequest(turn, d, x);
      case Event.WaitWithPin(_, var d, var x) -> Waits.waitWithPin(turn, d, x);
      case Event.EmptyDir(_, var d) -> Requests.emptyDir(turn, d);
      case Event.TakeLock(_, var d) -> Requests.takeLock(turn, d);
      case Event.ForceReadonly _ -> Wishes.forceReadonly(turn);
      case Event.RemoteWaiter(_, var d) -> Requests.remoteWaiter(turn, d);

      // A rank trims its cache.
      case Event.TrimDirfrag(_, var d) -> Wishes.trimDirfrag(turn, d);
      case Event.TrimInode(_, var d) -> Wishes.trimInode(turn, d);
      case Event.TrimEmptyImport(_, var d) -> Wishes.trimEmptyImport(turn, d);
      case Event.HandleExportNotifyAckAndTrim e ->
          EarlyTrimming.handleExportNotifyAckAndTrim(turn, e, input);
      case Event.HandleResolveAndTrim e -> EarlyTrimming.handleResolveAndTrim(turn, e, input);
      case Event.HandleMdsMapAndTrim _ -> EarlyTrimming.handleMdsMapAndTrim(turn, input);

      // Other work of a rank, on caps, replicas, export pins and its journal.
      case Event.DelayCapRelease e -> turn.hear(e, input, CapReleases::delayCapRelease);
      case Event.GatherCaps(_, var d) -> CapExports.gatherCaps(turn, d);
      case Event.HandleOsdMap _ -> Blacklisting.handleOsdMap(turn);
      case Event.ReissueCaps _ -> RejoinedCaps.reissueCaps(turn);
      case Event.SendSnapUpdate(_, var d) -> Snapshots.sendSnapUpdate(turn, d);
      case Event.ScatterLock(_, var d, var p) -> Scattering.scatterLock(turn, d, p);
      case Event.LookUpInode(_, var d) -> Replicating.lookUpInode(turn, d);
      case Event.LookUpDirfrag(_, var d) -> Replicating.lookUpDirfrag(turn, d);
      case Event.SendDentryLink(_, var d, var p) -> Replicating.sendDentryLink(turn, d, p);
      case Event.PinSubtree(_, var d) -> Wishes.pinSubtree(turn, d);
      case Event.UnpinSubtree(_, var d) -> Wishes.unpinSubtree(turn, d);
      case Event.StartSegment _ -> Segment.startSegment(turn);

      // A crash.
      case Event.Halt _ -> Halting.halt(turn, input);
      case Event.SurviveJournal _ -> Halting.surviveJournal(turn);
    };
  }
}
