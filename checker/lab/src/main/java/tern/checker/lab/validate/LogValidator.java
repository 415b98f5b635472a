package tern.checker.lab.validate;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.validate.Span.Kind;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.KillPoint;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;

/// Follows a recording on the kernel, one [Span] at a time. Where the log leaves the order of the
/// kernel's steps open, it keeps every candidate run until a later line decides. It allows a
/// departure only in a span that no candidate can follow exactly.
final class LogValidator {
  private static final int MAX_CANDIDATES = 32;
  private static final long MICROS_TO_DELIVER = 500_000;

  /// The departures to allow in a span that cannot be followed exactly: each alone, then all.
  private static final Vector<Set<AllowedDeviation>> CONCESSIONS =
      Vector.ofAll(AllowedDeviation.OF_STEPS).map(Set::of).append(AllowedDeviation.OF_STEPS);

  /// The result of a validation.
  ///
  /// @param run the run with the fewest departures, as far as the logs were followed
  /// @param reasons the reason why no exact step was possible, by the number of earlier departures
  /// @param lost the line that no run accounts for
  /// @param end the crash that ends the check, because the kernel fails an assertion there too
  record Result(
      CandidateRun run,
      Map<Integer, String> reasons,
      @Nullable LogMismatch lost,
      @Nullable LogEntry end) {}

  private final Recording recording;
  private final Model model;

  /// The kernel's epoch for each published epoch of Ceph.
  private final TreeMap<Integer, Integer> epochs = new TreeMap<>(Map.of(0, 0));

  /// The directories for which each incarnation awaits a flush of client sessions.
  private final Map<IncarnationLog, List<Dir>> flushing = new HashMap<>();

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
          return new Result(best(), reasons, null, span.incarnation.crash);
        }
      }
      requireSent();
      noteUndelivered();
      return new Result(best(), reasons, null, null);
    } catch (LogMismatch e) {
      return new Result(best(), reasons, e, null);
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
    candidates = candidates.stream().map(c -> recording.late.adjust(c, span)).toList();
    trackFlushes(span);
    var exact = new DeadEnds();
    var runs = search(span, Set.of(), model).from(candidates, exact);
    for (var allowed : CONCESSIONS) {
      runs = runs.isEmpty() ? search(span, allowed, model).from(candidates, new DeadEnds()) : runs;
    }
    if (runs.stream().allMatch(run -> run.cost() > best().cost())) {
      exact.furthest().ifPresent(it -> reasons.put(best().cost(), String.valueOf(it.getMessage())));
    }
    var crash = span.crash();
    if (crash != null && !runs.isEmpty()) {
      var matcher = CrashMatcher.of(crash, span.incarnation.report);
      runs = matcher.select(runs, span.rank(), point -> reaches(span, point));
    }
    keepBest(runs, exact);
  }

  private void trackFlushes(Span span) {
    var dirs = flushing.computeIfAbsent(span.incarnation, _ -> new ArrayList<>());
    span.flushes.forEach(ino -> dirs.add(recording.dir(ino)));
    span.events.stream()
        .filter(it -> it.kind == Kind.FLUSHED)
        .forEach(it -> dirs.remove(recording.dir(it.ino)));
  }

  private SpanSearch search(Span span, Set<AllowedDeviation> allowed, Model rules) {
    return new SpanSearch(
        span,
        rules,
        new EventInference(recording, span, allowed, epochs.floorEntry(span.epoch).getValue()),
        new SpanComparison(recording, span, allowed),
        flushing.getOrDefault(span.incarnation, List.of()));
  }

  /// Whether the kernel can die at a kill point in a span, having sent exactly what Ceph has sent.
  /// Only a rank's first incarnation has kill points in the kernel, so a later one passes.
  private boolean reaches(Span span, KillPoint point) {
    var search = search(span, Set.of(), model.killingAt(TreeSet.of(point)));
    return !span.incarnation.isFirst()
        || search.from(candidates, new DeadEnds()).stream()
            .anyMatch(c -> c.cluster().isAlive() && c.mds(span.rank()).halted());
  }

  /// Continues with the runs that have the fewest departures, or throws if there is no run.
  private void keepBest(List<CandidateRun> runs, DeadEnds deadEnds) {
    if (runs.isEmpty()) {
      throw deadEnds.furthest().orElseThrow();
    }
    int fewest = runs.stream().mapToInt(CandidateRun::cost).min().orElseThrow();
    candidates = runs.stream().filter(c -> c.cost() == fewest).limit(MAX_CANDIDATES).toList();
  }

  /// Has the kernel's monitor publish the maps up to the epoch of a span.
  private void publishMaps(Span span) {
    int last = epochs.lastKey();
    var due = recording.maps.events.subMap(last, false, Math.max(span.epoch, last), true);
    for (var map : due.entrySet()) {
      for (var event : map.getValue()) {
        var deadEnds = new DeadEnds();
        var runs = new ArrayList<CandidateRun>();
        candidates.forEach(c -> deadEnds.attempt(0, () -> publish(c, event, span), runs));
        keepBest(runs, deadEnds);
      }
      epochs.put(map.getKey(), best().cluster().monitor().map().epoch());
    }
  }

  private static CandidateRun publish(CandidateRun c, Event event, Span span) {
    // One map of Ceph can grant several states. In the kernel, each rank first sees the last grant.
    var seen =
        switch (event) {
          case Event.PublishWanted(Rank r) -> EventInference.see(c, r, Integer.MAX_VALUE);
          case Event.PublishStopped(Rank r) -> EventInference.see(c, r, Integer.MAX_VALUE);
          default -> c;
        };
    // Targets, and the maps that wake an export, are inferred from the exports that they explain.
    boolean inferred =
        event instanceof Event.PublishTarget
            || event instanceof Event.DropTarget
            || event instanceof Event.PublishEpoch;
    return seen.take(event, !inferred, span.at);
  }

  /// Checks that Ceph has sent every message between the ranks that still run.
  private void requireSent() {
    var map = best().cluster().monitor().map();
    for (var mail : best().unsent()) {
      var sender =
          Vector.ofAll(recording.incarnations).findLast(it -> it.rank.equals(mail.from())).get();
      if (!sender.ends
          && map.isUp(mail.to())
          && mail.message().sender() == map.incarnationOf(mail.from())
          && mail.message().receiver() == map.incarnationOf(mail.to())) {
        throw new LogMismatch(
            sender.line,
            "the log ends, and only the kernel has sent %s to rank %s"
                .formatted(MessageText.of(mail.message()), mail.to()));
      }
    }
  }

  /// Notes a departure for each message in flight whose sender and receiver both go on logging.
  private void noteUndelivered() {
    for (var sent : Vector.ofAll(best().inFlight().keySet()).sortBy(it -> it.at.micros())) {
      if (recording.incarnations.stream()
          .filter(it -> it.address.equals(sent.from) || it.address.equals(sent.to))
          .allMatch(it -> it.line.micros() > sent.at.micros() + MICROS_TO_DELIVER)) {
        candidates =
            List.of(best().correct(AllowedDeviation.UNDELIVERED, sent.at, sent.peer, t -> t));
      }
    }
  }
}
