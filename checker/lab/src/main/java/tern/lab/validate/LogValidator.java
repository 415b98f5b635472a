package tern.lab.validate;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.KillPoint;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;
import tern.lab.log.LogEntry;
import tern.lab.validate.LoggedEvent.Kind;

/// Follows a recording on the kernel, one [Span] at a time. Where the log leaves the order of the
/// kernel's steps open, it keeps every candidate run until a later line decides. It allows a
/// departure only in a span that no candidate can follow exactly.
final class LogValidator {
  private static final int MAX_CANDIDATES = 32;
  private static final long MICROS_TO_DELIVER = 500_000;

  /// The departures to allow in a span that cannot be followed exactly: each alone, then all.
  private static final Vector<Set<DepartureKind>> CONCESSIONS =
      Vector.ofAll(DepartureKind.OF_STEPS).map(Set::of).append(DepartureKind.OF_STEPS);

  /// The result of a validation.
  ///
  /// @param run the run with the fewest departures, as far as the logs were followed
  /// @param reasons the reason why no exact step was possible, by the number of earlier departures
  /// @param lost the line that no run accounts for
  /// @param finalCrash the crash that ends the check, because the kernel fails an assertion too
  record Result(
      CandidateRun run,
      Map<Integer, String> reasons,
      Optional<LogMismatch> lost,
      Optional<LogEntry> finalCrash) {}

  private final Recording recording;
  private final Model model;

  /// The kernel's epoch for each published epoch of Ceph.
  private final TreeMap<Integer, Integer> epochs = new TreeMap<>(Map.of(0, 0));

  /// The directories for which each incarnation awaits a flush of client sessions.
  private final Map<Incarnation, List<Dir>> flushing = new HashMap<>();

  private final Map<Integer, String> reasons = new HashMap<>();

  /// The runs that account for the spans so far. Never empty.
  private List<CandidateRun> candidates;

  LogValidator(Recording recording, Model model) {
    this.recording = recording;
    this.model = model;
    this.candidates = List.of(CandidateRun.initial(model));
  }

  /// Follows the recording to its end, to a line that no run accounts for, or to an assertion that
  /// both Ceph and the kernel fail.
  Result validate() {
    try {
      for (var span : recording.spans) {
        follow(span);
        if (!best().cluster().isAlive()) {
          var crash = Optional.ofNullable(span.incarnation.crash);
          return new Result(best(), reasons, Optional.empty(), crash);
        }
      }
      requireSent();
      noteUndelivered();
      return new Result(best(), reasons, Optional.empty(), Optional.empty());
    } catch (LogMismatch e) {
      return new Result(best(), reasons, Optional.of(e), Optional.empty());
    }
  }

  private CandidateRun best() {
    return candidates.getFirst();
  }

  private void follow(Span span) {
    if (span.damage != null) {
      throw span.damage;
    } else if (span.has(Kind.MAP)) {
      publishMaps(span);
    }
    candidates = candidates.stream().map(run -> recording.lateDirs.adjust(run, span)).toList();
    trackFlushes(span);
    var exact = search(span, Set.of(), model);
    var runs = exact.runs().isEmpty() ? searchWithDepartures(span) : exact.runs();
    int departures = best().cost();
    if (runs.stream().allMatch(run -> run.cost() > departures)) {
      var mismatch = exact.deadEnds().furthest();
      mismatch.ifPresent(it -> reasons.put(departures, String.valueOf(it.getMessage())));
    }
    var crash = span.crash();
    if (crash != null && !runs.isEmpty()) {
      var matcher = CrashMatcher.of(crash, span.incarnation.crashReport);
      runs = matcher.select(runs, span.rank(), point -> reaches(span, point));
    }
    keepBest(runs, exact.deadEnds());
  }

  /// Returns the runs for the first of the [#CONCESSIONS] that has any.
  private List<CandidateRun> searchWithDepartures(Span span) {
    for (var allowed : CONCESSIONS) {
      var runs = search(span, allowed, model).runs();
      if (!runs.isEmpty()) {
        return runs;
      }
    }
    return List.of();
  }

  private void trackFlushes(Span span) {
    var dirs = flushing.computeIfAbsent(span.incarnation, _ -> new ArrayList<>());
    span.flushes.forEach(ino -> dirs.add(recording.tree.dir(ino)));
    span.events.stream()
        .filter(it -> it.kind == Kind.FLUSHED)
        .forEach(it -> dirs.remove(recording.tree.dir(it.ino)));
  }

  private SpanSearch.Result search(Span span, Set<DepartureKind> allowed, Model searched) {
    return new SpanSearch(
            new SpanContext(recording.tree, span, allowed),
            searched,
            epochs.floorEntry(span.epoch).getValue(),
            flushing.getOrDefault(span.incarnation, List.of()))
        .from(candidates);
  }

  /// Whether the kernel can die at a kill point in a span, having sent exactly what Ceph has sent.
  /// Only a rank's first incarnation has kill points in the kernel, so a later one passes.
  private boolean reaches(Span span, KillPoint point) {
    return !span.incarnation.isFirst()
        || search(span, Set.of(), model.killingAt(TreeSet.of(point))).runs().stream()
            .anyMatch(run -> run.cluster().isAlive() && run.mds(span.rank()).halted());
  }

  /// Continues with the runs that have the fewest departures, or throws if there is no run.
  private void keepBest(List<CandidateRun> runs, DeadEnds deadEnds) {
    if (runs.isEmpty()) {
      throw deadEnds.furthest().orElseThrow();
    }
    int fewest = runs.stream().mapToInt(CandidateRun::cost).min().orElseThrow();
    candidates = runs.stream().filter(it -> it.cost() == fewest).limit(MAX_CANDIDATES).toList();
  }

  /// Has the kernel's monitor publish the maps up to the epoch of a span.
  private void publishMaps(Span span) {
    int last = epochs.lastKey();
    var due = recording.maps.events.subMap(last, false, Math.max(span.epoch, last), true);
    for (var map : due.entrySet()) {
      for (var event : map.getValue()) {
        var deadEnds = new DeadEnds();
        var runs = new ArrayList<CandidateRun>();
        candidates.forEach(run -> deadEnds.attempt(0, () -> publish(run, event, span), runs));
        keepBest(runs, deadEnds);
      }
      epochs.put(map.getKey(), best().cluster().monitor().map().epoch());
    }
  }

  private static CandidateRun publish(CandidateRun run, Event event, Span span) {
    // One map of Ceph can grant several states. In the kernel, each rank first sees the last grant.
    var seen =
        switch (event) {
          case Event.PublishWanted(Rank r) -> Deliveries.seeAllMaps(run, r);
          case Event.PublishStopped(Rank r) -> Deliveries.seeAllMaps(run, r);
          default -> run;
        };
    // Targets, and the maps that wake an export, are inferred from the exports that they explain.
    boolean inferred =
        event instanceof Event.PublishTarget
            || event instanceof Event.DropTarget
            || event instanceof Event.PublishEpoch;
    return inferred ? seen.takeImplied(event, span.at) : seen.takeShown(event, span.at);
  }

  /// Checks that Ceph has sent every message between the ranks that still run.
  private void requireSent() {
    var map = best().cluster().monitor().map();
    for (var mail : best().unsent()) {
      var sender =
          Vector.ofAll(recording.incarnations).findLast(it -> it.rank.equals(mail.from())).get();
      if (!sender.ends()
          && map.isUp(mail.to())
          && mail.message().sender() == map.incarnationOf(mail.from())
          && mail.message().receiver() == map.incarnationOf(mail.to())) {
        throw new LogMismatch(
            sender.lastLine,
            "the log ends, and only the kernel has sent %s to rank %s"
                .formatted(MessageSummary.of(mail.message()), mail.to()));
      }
    }
  }

  /// Notes a departure for each message in flight whose sender and receiver both go on logging.
  private void noteUndelivered() {
    for (var sent : Vector.ofAll(best().inFlight().keySet()).sortBy(it -> it.at.micros())) {
      if (recording.incarnations.stream()
          .filter(it -> it.address.equals(sent.from) || it.address.equals(sent.to))
          .allMatch(it -> it.lastLine.micros() > sent.at.micros() + MICROS_TO_DELIVER)) {
        candidates = List.of(best().depart(DepartureKind.UNDELIVERED, sent.at, sent.peer));
      }
    }
  }
}
