package tern.lab.servers;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tern.ceph.trace.shrink.KernelViolation;
import tern.engine.text.Text;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Instance;
import tern.kernel.cluster.Model;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.runtime.Bulletin;
import tern.runtime.Names;
import tern.runtime.daemon.Setup;
import tern.runtime.daemon.StepLog;
import tern.runtime.daemon.StepLogEntry;
import tern.runtime.wire.Wire;

/// Checks a run of real processes against the kernel: replays their logged steps on a [Cluster],
/// and checks the properties.
///
/// The replay inserts the events that no process can log:
/// - `Halt`, when a replacement process has opened the journal;
/// - `SurviveJournal`, until the model's journal equals the journal that the replacement found;
/// - `BootStart`, for an incarnation that died before it booted;
/// - `DropStale` and `DropCall`, as soon as they are enabled.
final class LogReplay {
  private final boolean checksEveryState;
  private final FreezeStats freezes;
  private final PrintWriter log;
  private final List<Event> events = new ArrayList<>();
  private final Map<String, String> violations = new LinkedHashMap<>();

  private record Connection(Client client, Rank rank) {}

  /// The number of messages to each client from a crashed rank that the rank may never have sent.
  private final Map<Connection, Integer> possiblyUnsent = new HashMap<>();

  private Model model;
  private Cluster cluster;

  /// The time of the current log line, from the first line.
  private long nanos;

  /// The number of the monitor's latest bulletin.
  private int bulletin;

  private int treeVersion;
  private int compared;
  private int checked;
  private int unsent;

  LogReplay(Setup setup, FreezeStats freezes, PrintWriter log) {
    this.freezes = freezes;
    this.log = log;
    checksEveryState = setup.isSmall();
    model = setup.model();
    cluster = Cluster.initial(model);
  }

  /// The result of a replay.
  ///
  /// @param compared the number of process states that were compared with the model and matched
  /// @param checked the number of states in which the properties were evaluated
  /// @param unsent the number of messages to clients that were lost because a kill interrupted a
  ///   step
  /// @param divergence the first point at which the processes behaved differently from the kernel
  record Result(
      List<Event> events,
      int compared,
      int checked,
      int treeChanges,
      int unsent,
      List<String> violations,
      Optional<String> divergence) {}

  /// Replays the log. An assertion failure is terminal in the model, so later lines are ignored.
  Result replay(List<StepLog.Line> lines) {
    Optional<String> divergence = Optional.empty();
    try {
      for (var line : lines) {
        if (cluster.isAlive()) {
          nanos = line.nanos() - lines.getFirst().nanos();
          follow(line.note());
          dropStaleMessages();
        }
      }
    } catch (RunFailure e) {
      divergence = Optional.of(Text.format("after step %,d, %s", events.size(), e.getMessage()));
    }
    return new Result(
        events,
        compared,
        checked,
        treeVersion,
        unsent,
        List.copyOf(violations.values()),
        divergence);
  }

  private Mds mds(Rank r) {
    return cluster.mds().get(r).get();
  }

  private void follow(StepLogEntry entry) {
    switch (entry) {
      case StepLogEntry.OfRank(Event.DropStale _, _, _) -> {} // the replay inserts these itself
      case StepLogEntry.OfRank(var event, var epoch, var digest) -> {
        takeAtRank(event, epoch);
        digest.forEach(
            it -> requireMatch(RunEvents.processOf(event), it == RunEvents.digest(event, cluster)));
      }
      case StepLogEntry.OfClient(var event, var heard, var digest) -> {
        heard.forEach(call -> skipUnsent((Event.Listening) event, call));
        take(event);
        requireMatch(RunEvents.processOf(event), digest == RunEvents.digest(event, cluster));
      }
      case StepLogEntry.OfMonitor(var published) when published.number() > bulletin ->
          followBulletin(published);
      case StepLogEntry.Opened opened -> followJournalOpening(opened);
      case StepLogEntry.Audited(var r, var version, var digest)
          when version == treeVersion && !mds(r).halted() -> {
        requireMatch(Names.of(r), digest == Wire.digest(mds(r)));
        if (!checksEveryState && r.equals(Rank.ROOT)) {
          checkState();
        }
      }
      // Ignore a repeated bulletin, and an audit of a halted rank or of another tree.
      case StepLogEntry.OfMonitor _, StepLogEntry.Audited _ -> {}
    }
  }

  /// Takes an event that a rank has logged, together with the epoch of its MDS map afterwards.
  private void takeAtRank(Event.AtRank event, int epoch) {
    if (event instanceof Event.BootStart && Instance.of(mds(event.r())) == Instance.RUNS) {
      return; // the replay has already inserted this step
    }
    if (event instanceof Event.Seeing seen) {
      // A rank that aborts while handling a map logs its old epoch. Assume that it handled the
      // oldest map in flight.
      boolean keptEpoch = mds(event.r()).map().epoch() == epoch;
      var handled = handlingOfMap(event.r(), map -> keptEpoch || map.epoch() == epoch);
      take(Enabled.renumbered(seen, handled.k()));
    } else {
      take(event);
    }
  }

  /// Returns the event in which a rank handles the oldest `wanted` MDS map in flight to it.
  private Event.Seeing handlingOfMap(Rank r, Predicate<MdsMap> wanted) {
    int index = cluster.maps().get(r).get().indexWhere(wanted);
    if (index < 0) {
      throw new RunFailure(Names.of(r) + " handled an MDS map that was not sent to it");
    }
    return Enabled.map(mds(r), index + 1);
  }

  private void followBulletin(Bulletin next) {
    bulletin = next.number();
    for (var event : next.cause()) {
      if (event instanceof Event.PublishFailed(var r)
          && cluster.instances().get(r).contains(Instance.UNBOOTED)) {
        take(handlingOfMap(r, map -> map.incarnationOf(r) > mds(r).incarnation()));
      } else if (event instanceof Event.PublishReplay(var r)) {
        haltIfRunning(r);
      }
      take(event);
    }
    requireMatch(Names.MONITOR, cluster.monitor().map().equals(next.map()));
    if (next.treeVersion() > treeVersion) {
      var change = next.change().get();
      treeVersion++;
      model = new Model(model.shape(), model.bounds(), change.apply(model.rules()));
      cluster = cluster.withMds(cluster.mds().mapValues(change::apply));
      logRemark(change.toString());
      checkState();
    }
  }

  private void haltIfRunning(Rank r) {
    if (takeIfEnabled(new Event.Halt(r))) {
      cluster
          .calls()
          .forEach((c, byRank) ->
              possiblyUnsent.put(new Connection(c, r), byRank.get(r).get().down().size()));
    }
  }

  /// Follows a new process that has opened a rank's journal: halts its predecessor, and lets
  /// pending entries survive until the model's journal equals the one that the process found.
  private void followJournalOpening(StepLogEntry.Opened opened) {
    var r = opened.rank();
    haltIfRunning(r);
    if (opened.treeVersion() == treeVersion) {
      while (StepLogEntry.kept(mds(r)) != opened.digest() && !mds(r).journal().isEmpty()) {
        take(new Event.SurviveJournal(r));
      }
      requireMatch("the journal of " + Names.of(r), StepLogEntry.kept(mds(r)) == opened.digest());
    }
  }

  /// Checks that `call` is the next message that the client can receive from the rank. First
  /// discards any earlier messages that the rank logged but never sent, because it was killed. The
  /// model has no event for that loss: its steps are atomic, and every message from a rank to a
  /// client arrives.
  private void skipUnsent(Event.Listening event, Call call) {
    var connection = new Connection(event.c(), event.r());
    var byRank = cluster.calls().get(event.c()).get();
    var inFlight = byRank.get(event.r()).get();
    var toClient = inFlight.down();
    int skipped = toClient.indexOf(call);
    int maySkip = possiblyUnsent.getOrDefault(connection, 0);
    if (skipped < 0 || skipped > maySkip) {
      throw new RunFailure(
          event.c() + " received a message that is not the next one from " + Names.of(event.r()));
    }
    int consumed = skipped + 1; // the skipped messages, and `call` itself
    possiblyUnsent.put(connection, Math.max(0, maySkip - consumed));
    unsent += skipped;
    toClient.take(skipped).forEach(lost -> logRemark("not sent to " + event.c() + ": " + lost));
    var rest = new Calls.Line(inFlight.up(), toClient.drop(skipped));
    cluster = cluster.withCalls(cluster.calls().put(event.c(), byRank.put(event.r(), rest)));
  }

  /// Drops the stale messages at the head of every channel.
  private void dropStaleMessages() {
    cluster
        .net()
        .forEach((from, byReceiver) ->
            byReceiver.forEach(
                (to, channel) -> takeWhileEnabled(new Event.DropStale(to, from), channel.size())));
    cluster
        .calls()
        .forEach((c, byRank) ->
            byRank.forEach((r, inFlight) ->
                takeWhileEnabled(new Event.DropCall(c, r), inFlight.down().size())));
  }

  private void takeWhileEnabled(Event event, int maxTimes) {
    int taken = 0;
    while (taken < maxTimes && takeIfEnabled(event)) {
      taken++;
    }
  }

  /// Takes an event, and throws a [RunFailure] if it is not enabled.
  private void take(Event event) {
    switch (cluster.apply(model, event)) {
      case Cluster.Outcome.Happened(var next) -> advance(event, next);
      case Cluster.Outcome.Disabled(var guard) ->
          throw new RunFailure(RunEvents.title(event) + " is not enabled: " + guard);
    }
  }

  /// Takes an event if it is enabled, and returns whether it was.
  private boolean takeIfEnabled(Event event) {
    if (cluster.apply(model, event) instanceof Cluster.Outcome.Happened(var next)) {
      advance(event, next);
      return true;
    }
    return false;
  }

  /// Moves to the state after an event, and records and checks the step.
  private void advance(Event event, Cluster next) {
    var before = cluster;
    cluster = next;
    events.add(event);
    logLine(Integer.toString(events.size()), RunEvents.title(event));
    freezes.step(nanos, event, before, cluster);
    if (checksEveryState || !cluster.isAlive()) {
      checkStepFrom(before);
    }
  }

  /// Checks the properties in the current state, as if after a step that changes nothing.
  private void checkState() {
    checkStepFrom(cluster);
  }

  /// Checks the properties in the current state, and on the step that led to it from `before`.
  private void checkStepFrom(Cluster before) {
    checked++;
    KernelViolation.in(model, before, cluster)
        .forEach(it ->
            violations.computeIfAbsent(
                it.name(), name -> Text.format("%s in step %,d", name, events.size())));
  }

  private void requireMatch(String what, boolean equal) {
    if (!equal) {
      throw new RunFailure(what + " differs from the model");
    }
    compared++;
  }

  /// Logs something that is not a step, and so has no number.
  private void logRemark(String remark) {
    logLine(/* number= */ "", remark);
  }

  private void logLine(String number, String what) {
    log.printf(Locale.ROOT, "%10.4f %8s  %s%n", nanos / 1e9, number, what);
  }
}
