package tern.kernel.cluster;

import io.vavr.collection.Traversable;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.function.BiFunction;
import java.util.function.Function;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Flush;
import tern.kernel.Internal;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.journal.Entry;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// Lists candidate events for a state: a small superset of the enabled events, derived from queues,
/// channels and caches rather than by trying every parameter. Only applying a candidate shows
/// whether it is enabled.
///
/// TLA+: the domains of the quantifiers in `Next`.
public final class Enabled {
  private Enabled() {}

  /// Returns the candidate events of the whole cluster.
  @Internal
  public static Vector<Event> candidates(Rules rules, Cluster cluster) {
    Vector<Event> all = Vector.empty();
    for (var m : cluster.mds().values()) {
      var r = m.rank();
      all = all.appendAll(protocol(m));
      for (var row : cluster.net()) {
        var p = row._1;
        var channel = row._2.get(r).get();
        if (!channel.isEmpty()) {
          all = all.appendAll(withTrims(deliveries(r, p, channel.head()), cluster.budget()));
        }
      }
      all = all.appendAll(withTrims(maps(m, cluster.maps().get(r).get().size()), cluster.budget()));
      all = all.appendAll(halt(m, cluster.monitor().map().stateOf(r), cluster.budget()));
      all = all.appendAll(environment(rules, m, cluster.budget()));
      all = all.appendAll(withTrims(hearings(cluster, r), cluster.budget()));
      all = all.appendAll(blacklistings(m, cluster.blacklisted()));
    }
    all = all.appendAll(clients(rules, cluster));
    return all.appendAll(monitor(cluster.monitor(), cluster.instances(), cluster.budget()));
  }

  /// Whether an event is weakly fair: once enabled, it must happen eventually. TLA+: `Owing`.
  ///
  /// @param failing whether the event would complete a rank's failure. A failure consists of two
  ///   events, in either order: the rank crashes, and the monitor marks it as failed
  public static boolean isOwed(Event event, boolean failing) {
    return switch (event) {
      case Event.Environment _,
          Event.SurviveJournal _,
          Event.AdvanceQueues _,
          Event.FailExportDiscover _,
          Event.HandleAckAfterSplit _ ->
          false;
      case Event.Halt _, Event.PublishFailed _ -> failing;
      case Event.AtRank _, Event.AtMonitor _, Event.AtClient _ -> true;
    };
  }

  /// Returns the candidate events that a rank performs on its own: [#tasks] and [#timeouts].
  public static Vector<Event.AtRank> protocol(Mds m) {
    return tasks(m).appendAll(timeouts(m));
  }

  /// Returns the candidate events in which a rank times out a client's session.
  public static Vector<Event.AtRank> timeouts(Mds m) {
    return m.sessionMap().sessions().keysIterator().toVector().flatMap(c -> idle(m.rank(), c));
  }

  /// Returns the candidate events in which a rank continues its own work, such as a queued
  /// continuation, a journal write or its shutdown.
  public static Vector<Event.AtRank> tasks(Mds m) {
    var r = m.rank();
    return m.contexts()
        .take(1)
        .map(c -> run(r, c))
        .appendAll(Entry.due(m.journal()).map(entry -> complete(r, entry)))
        .appendAll(
            each(
                m.flushes().iterator().map(Flush::dir).distinct(),
                d -> new Event.ExportSessionsFlushed(r, d)))
        .appendAll(each(m.exports().keysIterator(), d -> new Event.FindStaleExportFreeze(r, d)))
        .appendAll(m.state() == MdsMap.State.STOPPING ? shutdown(m) : Vector.empty())
        .appendAll(each(m.clientPins(), d -> new Event.AuthUnpin(r, d)))
        .appendAll(each(m.locked().keysIterator(), d -> new Event.ReleaseLock(r, d)))
        .appendAll(each(m.uncommitted(), d -> new Event.DirCommitted(r, d)))
        .appendAll(m.remoteRequests().scatters().isEmpty() ? Vector.empty() : scatterAcks(m));
  }

  private static Vector<Event.AtRank> scatterAcks(Mds m) {
    return Vector.ofAll(m.remoteRequests().scatters())
        .flatMap(it -> it._2.toVector().map(p -> new Event.ScatterAcked(m.rank(), it._1, p)));
  }

  private static Vector<Event.AtRank> idle(Rank r, Client c) {
    return Vector.of(
        new Event.FindIdleSessions(r, c),
        new Event.KillSession(r, c),
        new Event.ReconnectTick(r, c));
  }

  /// Returns an `ApplyBlacklist` event for each client in `blacklisted` that the rank does not yet
  /// know to be blacklisted.
  public static Vector<Event.AtRank> blacklistings(Mds m, TreeSet<Client> blacklisted) {
    return blacklisted
        .removeAll(m.sessionMap().blacklist())
        .toVector()
        .map(c -> new Event.ApplyBlacklist(m.rank(), c));
  }

  /// Returns the event in which rank `r` runs `context`, the first continuation in its queue.
  public static Event.AtRank run(Rank r, Context context) {
    return switch (context) {
      case Context.DispatchExportDir _ -> new Event.DispatchExportDir(r);
      case Context.ResumeExportDiscover _ -> new Event.ResumeExportDiscover(r);
      case Context.ExportFrozen _ -> new Event.ExportFrozen(r);
      case Context.ResumeExportPrep _ -> new Event.ResumeExportPrep(r);
      case Context.RetryDiscover _ -> new Event.RetryDiscover(r);
      case Context.RetrySlaveAuthPin _ -> new Event.RetrySlaveAuthPin(r);
      case Context.RetryRequest _ -> new Event.RetryRequest(r);
      case Context.RetryExportDir _ -> new Event.RetryExportDir(r);
      case Context.RetryCapRelease _ -> new Event.RetryCapRelease(r);
      case Context.RetryClientSession _ -> new Event.RetryClientSession(r);
      case Context.RetryDiscoverPath _ -> new Event.RetryDiscoverPath(r);
      case Context.EndLookUp _ -> new Event.EndLookUp(r);
    };
  }

  /// Returns the event in which `entry`, a journal entry that is due at rank `r`, completes.
  public static Event.AtRank complete(Rank r, Entry entry) {
    return switch (entry) {
      case Entry.ExportGo _ -> new Event.ExportGoSynced(r);
      case Entry.EImportStart _ -> new Event.ImportLoggedStart(r);
      case Entry.EExport _ -> new Event.ExportLoggedFinish(r);
      case Entry.EImportFinish _, Entry.ESubtreeMap _ -> new Event.JournalSafe(r);
      case Entry.ESession _ -> new Event.SessionLogged(r);
      case Entry.ESessions _ -> new Event.LoggedImportCaps(r);
      case Entry.ERejoinSessions _ -> new Event.RejoinOpenSessionsFinish(r);
    };
  }

  /// Returns the journal entry of rank `m` that `event` would complete, if any.
  public static Option<Entry> completedBy(Mds m, Event event) {
    return Entry.due(m.journal()).find(entry -> complete(m.rank(), entry).equals(event));
  }

  private static Vector<Event.AtRank> shutdown(Mds m) {
    var r = m.rank();
    return Vector.<Event.AtRank>of(new Event.ShutdownExport(r))
        .appendAll(each(m.cache().keySet(), d -> new Event.ShutdownTrimDirfrag(r, d)))
        .appendAll(each(m.inodes().keySet(), d -> new Event.ShutdownTrimInode(r, d)))
        .appendAll(each(m.cache().keySet(), d -> new Event.ShutdownTrimEmptyImport(r, d)))
        .append(new Event.ShutdownSessions(r))
        .append(new Event.ShutdownPass(r));
  }

  /// Returns the candidate events that consume `head`, the first message from rank `p` to rank `r`.
  public static Vector<Event.Delivery> deliveries(Rank r, Rank p, Message head) {
    Vector<Event.Delivery> all = Vector.of(handle(r, p, head), new Event.DropStale(r, p));
    return switch (head) {
      case Message.MCacheExpire _ -> all.append(new Event.AdvanceQueues(r, p));
      case Message.MExportDirCancel _ -> all.append(new Event.FailExportDiscover(r, p));
      case Message.MExportDirDiscoverAck _, Message.MExportDirPrepAck _ ->
          all.append(new Event.HandleAckAfterSplit(r, p));
      default -> all;
    };
  }

  private static Event.Delivery handle(Rank r, Rank p, Message head) {
    return switch (head) {
      case Message.MMDSExportAuthPin _ -> new Event.HandleExportAuthPin(r, p);
      case Message.MMDSExportAuthPinAck _ -> new Event.HandleExportAuthPinAck(r, p);
      case Message.MMDSExportRequestFinish _ -> new Event.HandleExportRequestFinish(r, p);
      case Message.MExportDirDiscover _ -> new Event.HandleExportDiscover(r, p);
      case Message.MExportDirDiscoverAck _ -> new Event.HandleExportDiscoverAck(r, p);
      case Message.MExportDirPrep _ -> new Event.HandleExportPrep(r, p);
      case Message.MExportDirPrepAck _ -> new Event.HandleExportPrepAck(r, p);
      case Message.MExportDirNotify _ -> new Event.HandleExportNotify(r, p);
      case Message.MExportDirNotifyAck _ -> new Event.HandleExportNotifyAck(r, p);
      case Message.MExportDir _ -> new Event.HandleExportDir(r, p);
      case Message.MExportDirAck _ -> new Event.HandleExportAck(r, p);
      case Message.MExportDirFinish _ -> new Event.HandleExportFinish(r, p);
      case Message.MExportDirCancel _ -> new Event.HandleExportCancel(r, p);
      case Message.MDiscover _ -> new Event.HandleDiscover(r, p);
      case Message.MDiscoverReply _ -> new Event.HandleDiscoverReply(r, p);
      case Message.MCacheExpire _ -> new Event.HandleCacheExpire(r, p);
      case Message.MMDSSnapUpdate _ -> new Event.HandleSnapUpdate(r, p);
      case Message.MDentryLink _ -> new Event.HandleDentryLink(r, p);
      case Message.MMDSSlaveAuthPin _ -> new Event.HandleSlaveAuthPin(r, p);
      case Message.MMDSSlaveAuthPinAck _ -> new Event.HandleSlaveAuthPinAck(r, p);
      case Message.MGatherCaps _ -> new Event.HandleGatherCaps(r, p);
      case Message.MExportCaps _ -> new Event.HandleExportCaps(r, p);
      case Message.MExportCapsAck _ -> new Event.HandleExportCapsAck(r, p);
      case Message.MMDSResolve _ -> new Event.HandleResolve(r, p);
      case Message.MMDSTableQuery _ -> new Event.HandleTableQuery(r, p);
      case Message.MMDSTableQueryReply _ -> new Event.HandleTableQueryReply(r, p);
      case Message.MMDSOpenIno _ -> new Event.HandleOpenIno(r, p);
      case Message.MMDSOpenInoReply _ -> new Event.HandleOpenInoReply(r, p);
      case Message.MMDSCacheRejoin _ -> new Event.HandleCacheRejoin(r, p);
      case Message.MMDSCacheRejoinAck _ -> new Event.HandleCacheRejoinAck(r, p);
    };
  }

  /// Returns the candidate events in which rank `r` receives the next message from a client. Omits
  /// the `ReconnectTick` events that [#timeouts] already lists.
  public static Vector<Event.AtRank> hearings(Cluster cluster, Rank r) {
    var sessions = cluster.mds().get(r).get().sessionMap().sessions();
    return cluster
        .calls()
        .toVector()
        .flatMap(client -> {
          var c = client._1;
          var toRank = client._2.get(r).get().up();
          return toRank.headOption().toVector().map(call -> hear(r, c, call));
        })
        .reject(e -> e instanceof Event.ReconnectTick tick && sessions.containsKey(tick.c()));
  }

  /// Returns the event that consumes a message from a client.
  public static Event.AtRank hear(Rank r, Client c, Call call) {
    return switch (call) {
      case Call.Accept _ -> new Event.HandleAccept(r, c);
      case Call.CapRelease _ -> new Event.HandleCapRelease(r, c);
      case Call.ClientReconnect _ -> new Event.HandleClientReconnect(r, c);
      case Call.Silence _ -> new Event.ReconnectTick(r, c);
      case Call.RequestOpen _, Call.RequestClose _, Call.FlushMsgAck _ ->
          new Event.HandleClientSession(r, c);
      case Call.OfSession _, Call.OfCap _, Call.Reconnect _ ->
          throw new IllegalArgumentException("not a message from a client: " + call);
    };
  }

  /// Returns the optional events of client `c` that the budget allows: connecting, releasing a
  /// file, disappearing, unmounting and being blacklisted.
  public static Vector<Event.AtClient> wishes(Rules rules, Client c, Budget budget) {
    var ranks = rules.firstMap().state().keySet().toVector();
    Vector<Event.AtClient> all =
        rules.settings().injectSessionRace()
            ? ranks.map(r -> new Event.ClientConnect(c, r))
            : Vector.empty();
    if (budget.trims() > 0) {
      all =
          all.appendAll(
              rules.tree().parent().keySet().toVector().map(d -> new Event.ClientReleaseCap(c, d)));
    }
    if (budget.gone() > 0) {
      all = all.append(new Event.ClientGone(c));
    }
    if (rules.reef()) {
      all = all.append(new Event.UnmountTimeout(c));
    }
    if (budget.unmounts() > 0) {
      all = all.append(new Event.ClientUnmount(c));
    }
    return budget.blacklists() > 0 ? all.append(new Event.BlacklistClient(c)) : all;
  }

  /// Returns the candidate events of all clients.
  public static Vector<Event.AtClient> clients(Rules rules, Cluster cluster) {
    return cluster.calls().toVector().flatMap(client -> ofClient(rules, cluster, client._1));
  }

  private static Vector<Event.AtClient> ofClient(Rules rules, Cluster cluster, Client c) {
    var all = wishes(rules, c, cluster.budget());
    for (var r : cluster.mds().keysIterator()) {
      all = all.appendAll(fromRank(cluster, c, r));
    }
    return all;
  }

  /// Returns the candidate events in which client `c` handles the next message of rank `r`, or
  /// learns of that rank's stop.
  @Internal
  public static Vector<Event.AtClient> fromRank(Cluster cluster, Client c, Rank r) {
    if (!Calls.line(cluster.calls(), c, r).down().isEmpty()) {
      return listen(c, r, cluster.budget());
    }
    return cluster.monitor().map().stateOf(r) == MdsMap.State.STOPPED
        ? Vector.of(new Event.ClientHandleMdsMap(c, r))
        : Vector.empty();
  }

  /// Returns the candidate events that consume a message from rank `r` to client `c`.
  public static Vector<Event.AtClient> listen(Client c, Rank r, Budget budget) {
    Vector<Event.AtClient> all =
        Vector.of(
            new Event.ClientHandleSession(c, r),
            new Event.ClientHandleCaps(c, r),
            new Event.ClientReconnect(c, r),
            new Event.DropCall(c, r));
    return budget.resets() > 0 ? all.append(new Event.ResetSession(c, r)) : all;
  }

  /// Returns the events in which a rank receives an MDS map, one for each pending map. `unseen` is
  /// the number of pending maps.
  public static Vector<Event.Seeing> maps(Mds m, int unseen) {
    return Vector.rangeClosed(1, unseen).map(k -> map(m, k));
  }

  /// Returns the event in which a rank receives the `k`-th of its pending MDS maps.
  public static Event.Seeing map(Mds m, int k) {
    return Instance.of(m) == Instance.RUNS
        ? new Event.HandleMdsMap(m.rank(), k)
        : new Event.BootStart(m.rank(), k);
  }

  /// Returns an event like `event`, for the `k`-th pending MDS map.
  public static Event.Seeing renumbered(Event.Seeing event, int k) {
    return switch (event) {
      case Event.HandleMdsMap(var r, _) -> new Event.HandleMdsMap(r, k);
      case Event.HandleMdsMapAndTrim(var r, _) -> new Event.HandleMdsMapAndTrim(r, k);
      case Event.BootStart(var r, _) -> new Event.BootStart(r, k);
    };
  }

  /// Returns `events` and, if the budget allows a trim, their forms that spend one.
  public static Vector<Event.AtRank> withTrims(
      Vector<? extends Event.AtRank> events, Budget budget) {
    Vector<Event.AtRank> plain = Vector.narrow(events);
    return budget.trims() > 0 ? plain.appendAll(plain.flatMap(Enabled::andTrim)) : plain;
  }

  /// Returns the form of `event` that spends a trim, if it has one. That form also trims the cache,
  /// or delays a client's release.
  public static Option<Event.AtRank> andTrim(Event event) {
    return switch (event) {
      case Event.HandleExportNotifyAck(var r, var p) ->
          Option.of(new Event.HandleExportNotifyAckAndTrim(r, p));
      case Event.HandleResolve(var r, var p) -> Option.of(new Event.HandleResolveAndTrim(r, p));
      case Event.HandleMdsMap(var r, var k) -> Option.of(new Event.HandleMdsMapAndTrim(r, k));
      case Event.HandleCapRelease(var r, var c) -> Option.of(new Event.DelayCapRelease(r, c));
      default -> Option.none();
    };
  }

  /// Returns the event in which a rank crashes, or no event if it has already crashed or may not
  /// fail. A rank may fail if the budget allows another failure, or if the monitor has already
  /// marked it as failed.
  ///
  /// @param standing the rank's state in the monitor's map
  public static Vector<Event.AtRank> halt(Mds m, MdsMap.State standing, Budget budget) {
    boolean may = standing == MdsMap.State.FAILED || budget.failures() > 0;
    return may && !m.halted() ? Vector.of(new Event.Halt(m.rank())) : Vector.empty();
  }

  /// Returns the optional events that may happen at a rank within the budget.
  public static Vector<Event.AtRank> environment(Rules rules, Mds m, Budget budget) {
    var r = m.rank();
    if (m.halted()) {
      return Vector.of(new Event.SurviveJournal(r));
    }
    Vector<Event.AtRank> all = Vector.empty();
    if (budget.exports() > 0) {
      all = all.appendAll(exportsFrom(rules, r).map(w -> new Event.ExportDir(r, w.dir(), w.to())));
    }
    if (budget.queued() > 0) {
      all =
          all.appendAll(
              exportsFrom(rules, r).map(w -> new Event.ExportDirNicely(r, w.dir(), w.to())));
    }
    if (budget.clears() > 0) {
      all = all.append(new Event.ClearExportQueue(r));
    }
    if (budget.resizes() > 0) {
      all = all.appendAll(rules.limits().toVector().map(n -> new Event.HandleConfChange(r, n)));
    }
    if (budget.requests() > 0) {
      all =
          all.appendAll(
              rules
                  .requests()
                  .toVector()
                  .filter(q -> q.at().equals(r))
                  .flatMap(q -> requests(r, q)));
    }
    if (budget.empties() > 0) {
      all = all.appendAll(each(m.cache().keySet(), d -> new Event.EmptyDir(r, d)));
    }
    if (budget.pins() > 0) {
      all = all.appendAll(each(m.cache().keySet(), d -> new Event.AuthPin(r, d)));
    }
    if (budget.locks() > 0) {
      all = all.appendAll(each(m.inodes().keySet(), d -> new Event.TakeLock(r, d)));
    }
    if (budget.errors() > 0) {
      all = all.append(new Event.ForceReadonly(r));
    }
    if (budget.waiters() > 0) {
      all = all.appendAll(each(m.exports().keySet(), d -> new Event.RemoteWaiter(r, d)));
    }
    if (budget.gathers() > 0) {
      all = all.appendAll(each(m.cache().keySet(), d -> new Event.GatherCaps(r, d)));
    }
    if (rules.reef() && !m.sessionMap().blacklist().isEmpty()) {
      all = all.append(new Event.HandleOsdMap(r));
    }
    if (!m.sessionMap().caps().isEmpty()) {
      all = all.append(new Event.ReissueCaps(r));
    }
    if (budget.snapshots() > 0) {
      all = all.appendAll(each(m.inodes().keySet(), d -> new Event.SendSnapUpdate(r, d)));
    }
    if (budget.trims() > 0) {
      all =
          all.appendAll(each(m.cache().keySet(), d -> new Event.TrimDirfrag(r, d)))
              .appendAll(each(m.inodes().keySet(), d -> new Event.TrimInode(r, d)))
              .appendAll(each(m.cache().keySet(), d -> new Event.TrimEmptyImport(r, d)));
    }
    if (budget.scatters() > 0) {
      all = all.appendAll(eachWithPeer(m, (d, p) -> new Event.ScatterLock(r, d, p)));
    }
    if (budget.lookups() > 0) {
      all =
          all.appendAll(each(rules.tree().parent().keySet(), d -> new Event.LookUpInode(r, d)))
              .appendAll(each(m.inodes().keySet(), d -> new Event.LookUpDirfrag(r, d)));
    }
    if (budget.mkdirs() > 0) {
      all = all.appendAll(eachWithPeer(m, (d, p) -> new Event.SendDentryLink(r, d, p)));
    }
    if (budget.repins() > 0) {
      all =
          all.appendAll(each(m.cache().keySet(), d -> new Event.PinSubtree(r, d)))
              .appendAll(each(m.cache().keySet(), d -> new Event.UnpinSubtree(r, d)));
    }
    return budget.segments() > 0 ? all.append(new Event.StartSegment(r)) : all;
  }

  /// Returns the exports that the model permits rank `r` to begin.
  private static Vector<Rules.Wish> exportsFrom(Rules rules, Rank r) {
    return rules.exports().toVector().filter(export -> export.from().equals(r));
  }

  private static Vector<Event.AtRank> requests(Rank r, Rules.Request q) {
    return Vector.of(
        new Event.BeginRequest(r, q.dir(), q.want()), new Event.WaitWithPin(r, q.dir(), q.want()));
  }

  /// Returns the candidate events of the monitor.
  ///
  /// @param instances the status of each rank's daemon
  public static Vector<Event.AtMonitor> monitor(
      Monitor monitor, TreeMap<Rank, Instance> instances, Budget budget) {
    var ranks = monitor.map().state().keySet().toVector();
    var halted = ranks.filter(r -> instances.get(r).contains(Instance.HALTED));
    Vector<Event.AtMonitor> all =
        monitor.asked().toVector().map(asked -> grant(asked._1, asked._2));
    if (budget.standbys() > 0) {
      all = all.appendAll(halted.map(Event.PublishReplay::new));
    }
    all = all.appendAll(ranks.flatMap(r -> untargeted(monitor.map(), r)));
    all = all.appendAll((budget.failures() > 0 ? ranks : halted).map(Event.PublishFailed::new));
    if (budget.stops() > 0) {
      all = all.appendAll(ranks.map(Event.PublishStopping::new));
    }
    if (budget.restarts() > 0) {
      all = all.appendAll(ranks.map(Event.PublishStarting::new));
    }
    if (budget.lapses() > 0) {
      all = all.appendAll(ranks.flatMap(r -> ranks.map(p -> new Event.DropTarget(r, p))));
    }
    return budget.epochs() > 0 ? all.append(new Event.PublishEpoch()) : all;
  }

  /// Returns the event in which the monitor grants the state that rank `r` has asked for.
  private static Event.AtMonitor grant(Rank r, MdsMap.State wanted) {
    return wanted == MdsMap.State.STOPPED
        ? new Event.PublishStopped(r)
        : new Event.PublishWanted(r);
  }

  private static Vector<Event.AtMonitor> untargeted(MdsMap map, Rank r) {
    var missing = map.state().keySet().removeAll(map.targetsOf(r)).remove(r);
    return missing.toVector().map(p -> new Event.PublishTarget(r, p));
  }

  private static Vector<Event.AtRank> eachWithPeer(
      Mds m, BiFunction<Dir, Rank, Event.AtRank> event) {
    return Vector.ofAll(m.map().state().keySet())
        .flatMap(p -> each(m.cache().keySet(), d -> event.apply(d, p)));
  }

  private static Vector<Event.AtRank> each(
      Traversable<Dir> dirs, Function<Dir, Event.AtRank> event) {
    return dirs.isEmpty() ? Vector.empty() : Vector.ofAll(dirs).map(event);
  }
}
