package tern.checker.ceph.run;

import io.vavr.Tuple;
import io.vavr.Tuple2;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tern.checker.ceph.reduce.KernelViolation;
import tern.checker.engine.Text;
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

  /// The number of messages to each client from a crashed rank that the rank may never have sent.
  private final Map<Tuple2<Client, Rank>, Integer> orphans = new HashMap<>();

  private Model model;
  private Cluster cluster;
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
          dropStale();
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
      case StepLogEntry.OfRank(Event.DropStale _, _, _) -> {}
      case StepLogEntry.OfRank(var event, var epoch, var digest) -> {
        takeAtRank(event, epoch);
        digest.forEach(
            it -> compare(RunEvents.processOf(event), it == RunEvents.digest(event, cluster)));
      }
      case StepLogEntry.OfClient(var event, var heard, var digest) -> {
        heard.forEach(call -> skipUnsent((Event.Listening) event, call));
        take(event);
        compare(RunEvents.processOf(event), digest == RunEvents.digest(event, cluster));
      }
      case StepLogEntry.OfMonitor(var published) when published.number() > bulletin ->
          publish(published);
      case StepLogEntry.Opened opened -> open(opened);
      case StepLogEntry.Audited(var r, var version, var digest)
          when version == treeVersion && !mds(r).halted() -> {
        compare(Names.of(r), digest == Wire.digest(mds(r)));
        if (!checksEveryState && r.equals(Rank.ROOT)) {
          check(cluster);
        }
      }
      case StepLogEntry.OfMonitor _, StepLogEntry.Audited _ -> {}
    }
  }

  /// Takes an event that a rank has logged, together with the epoch of its MDS map afterwards.
  private void takeAtRank(Event.AtRank event, int epoch) {
    if (event instanceof Event.BootStart && Instance.of(mds(event.r())) == Instance.RUNS) {
      return; // the replay has already inserted this step
    }
    if (event instanceof Event.Seeing seen) {
      var handled = seeing(event.r(), map -> map.epoch() == epoch || !hasSeen(event, epoch));
      take(Enabled.renumbered(seen, handled.k()));
    } else {
      take(event);
    }
  }

  /// Whether the `epoch` that a rank logged with `event` differs from the epoch of its current MDS
  /// map. If so, `epoch` identifies the new map that the rank handled. A rank that aborts while
  /// handling a new map logs its old epoch instead.
  private boolean hasSeen(Event.AtRank event, int epoch) {
    return mds(event.r()).map().epoch() != epoch;
  }

  private Event.Seeing seeing(Rank r, Predicate<MdsMap> wanted) {
    int index = cluster.maps().get(r).get().indexWhere(wanted);
    if (index < 0) {
      throw new RunFailure(Names.of(r) + " handled an MDS map that was not sent to it");
    }
    return Enabled.map(mds(r), index + 1);
  }

  private void publish(Bulletin next) {
    bulletin = next.number();
    for (var event : next.cause()) {
      if (event instanceof Event.PublishFailed(var r)
          && cluster.instances().get(r).contains(Instance.UNBOOTED)) {
        take(seeing(r, map -> map.incarnationOf(r) > mds(r).incarnation()));
      } else if (event instanceof Event.PublishReplay(var r)) {
        halt(r);
      }
      take(event);
    }
    compare(Names.MONITOR, cluster.monitor().map().equals(next.map()));
    if (next.treeVersion() > treeVersion) {
      var change = next.change().get();
      treeVersion++;
      model = new Model(model.shape(), model.bounds(), change.apply(model.rules()));
      cluster = cluster.withMds(cluster.mds().mapValues(change::apply));
      logLine("", change.toString());
      check(cluster);
    }
  }

  private void halt(Rank r) {
    if (takeOrRefusal(new Event.Halt(r)).isEmpty()) {
      cluster
          .calls()
          .forEach((c, lines) -> orphans.put(Tuple.of(c, r), lines.get(r).get().down().size()));
    }
  }

  private void open(StepLogEntry.Opened opened) {
    var r = opened.rank();
    halt(r);
    if (opened.treeVersion() == treeVersion) {
      while (StepLogEntry.kept(mds(r)) != opened.digest() && !mds(r).journal().isEmpty()) {
        take(new Event.SurviveJournal(r));
      }
      compare("the journal of " + Names.of(r), StepLogEntry.kept(mds(r)) == opened.digest());
    }
  }

  /// Checks that `call` is the next message that the client can receive from the rank. First
  /// discards any earlier messages that the rank logged but never sent, because it was killed. The
  /// model has no event for that loss: its steps are atomic, and every message from a rank to a
  /// client arrives.
  private void skipUnsent(Event.Listening event, Call call) {
    var key = Tuple.of(event.c(), event.r());
    var lines = cluster.calls().get(event.c()).get();
    var line = lines.get(event.r()).get();
    int skipped = line.down().indexOf(call);
    int left = orphans.getOrDefault(key, 0);
    if (skipped < 0 || skipped > left) {
      throw new RunFailure(
          event.c() + " received a message that is not the next one from " + Names.of(event.r()));
    }
    orphans.put(key, Math.max(0, left - skipped - 1));
    unsent += skipped;
    line.down()
        .take(skipped)
        .forEach(lost -> logLine("", "not sent to " + event.c() + ": " + lost));
    var rest = new Calls.Line(line.up(), line.down().drop(skipped));
    cluster = cluster.withCalls(cluster.calls().put(event.c(), lines.put(event.r(), rest)));
  }

  private void dropStale() {
    cluster
        .net()
        .forEach((p, row) ->
            row.forEach(
                (r, channel) -> channel.forEach(_ -> takeOrRefusal(new Event.DropStale(r, p)))));
    cluster
        .calls()
        .forEach((c, lines) ->
            lines.forEach(
                (r, line) -> line.down().forEach(_ -> takeOrRefusal(new Event.DropCall(c, r)))));
  }

  private void take(Event event) {
    takeOrRefusal(event)
        .ifPresent(guard -> {
          throw new RunFailure(RunEvents.title(event) + " is not enabled: " + guard);
        });
  }

  /// Takes an event and returns empty, or else returns the guard that disables it.
  private Optional<String> takeOrRefusal(Event event) {
    var before = cluster;
    switch (before.apply(model, event)) {
      case Cluster.Outcome.Disabled(var guard) -> {
        return Optional.of(guard);
      }
      case Cluster.Outcome.Happened(var next) -> cluster = next;
    }
    events.add(event);
    logLine(Integer.toString(events.size()), RunEvents.title(event));
    freezes.step(nanos, event, before, cluster);
    if (checksEveryState || !cluster.isAlive()) {
      check(before);
    }
    return Optional.empty();
  }

  private void check(Cluster before) {
    checked++;
    KernelViolation.in(model, before, cluster)
        .forEach(it ->
            violations.computeIfAbsent(
                it.name(), name -> Text.format("%s in step %,d", name, events.size())));
  }

  private void compare(String what, boolean equal) {
    if (!equal) {
      throw new RunFailure(what + " differs from the model");
    }
    compared++;
  }

  private void logLine(String number, String what) {
    log.printf(Locale.ROOT, "%10.4f %8s  %s%n", nanos / 1e9, number, what);
  }
}
