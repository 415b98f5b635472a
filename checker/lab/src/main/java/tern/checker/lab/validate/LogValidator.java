package tern.checker.lab.validate;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.validate.Span.Cue;
import tern.checker.lab.validate.Span.Kind;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.KillPoint;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;

/// Follows a recording on the kernel, span by span. Where the log leaves the order of the kernel's
/// steps open, it keeps every candidate until a later line decides. It allows a departure only in a
/// span that no candidate can follow exactly.
final class LogValidator {
  private static final int MAX_CANDIDATES = 32;
  private static final long MICROS_TO_DELIVER = 500_000;

  private final Recording recording;
  private final Model model;

  /// The kernel's epoch for each published epoch of Ceph.
  private final TreeMap<Integer, Integer> epochs = new TreeMap<>(Map.of(0, 0));

  private final Map<IncarnationLog, List<Dir>> flushing = new HashMap<>();

  /// The reason why no exact step was possible, by the number of earlier departures.
  final Map<Integer, String> reasons = new HashMap<>();

  /// The crash that ends the check, because the kernel fails an assertion there too.
  @Nullable LogEntry end;

  private List<CandidateRun> candidates;

  /// The failure of the search that got furthest in the current span.
  private @Nullable LogMismatch furthest;

  private int progress;

  LogValidator(Recording recording, Model model) {
    this.recording = recording;
    this.model = model;
    this.candidates = List.of(CandidateRun.initial(model));
  }

  /// Returns the run so far with the fewest departures.
  CandidateRun best() {
    return candidates.getFirst();
  }

  /// Follows the recording to its end, or to an assertion that both Ceph and the kernel fail.
  void follow() {
    for (var span : recording.spans) {
      if (span.flaw != null) {
        throw span.flaw;
      } else if (span.has(Kind.MAP)) {
        publish(span);
      }
      candidates = candidates.stream().map(c -> recording.late.adjust(c, span)).toList();
      follow(span);
      if (!best().cluster().isAlive()) {
        end = span.owner.crash;
        return;
      }
    }
    requireSent();
    for (var wire : Vector.ofAll(best().flying().keySet()).sortBy(it -> it.at.micros())) {
      var ends =
          recording.incarnations.stream()
              .filter(it -> it.address.equals(wire.from) || it.address.equals(wire.to))
              .toList();
      if (ends.stream().allMatch(it -> it.line.micros() > wire.at.micros() + MICROS_TO_DELIVER)) {
        candidates =
            List.of(best().correct(AllowedDeviation.UNDELIVERED, wire.at, wire.peer, t -> t));
      }
    }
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

  private void publish(Span span) {
    var due =
        recording.maps.events.subMap(
            epochs.lastKey(), false, Math.max(span.epoch, epochs.lastKey()), true);
    due.forEach((epoch, events) -> {
      for (var event : events) {
        furthest = null;
        var next = new ArrayList<CandidateRun>();
        candidates.forEach(c -> attempt(c, 0, next, x -> publish(x, event, span)));
        accept(next);
      }
      epochs.put(epoch, best().cluster().monitor().map().epoch());
    });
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

  private void follow(Span span) {
    var flushes = flushing.computeIfAbsent(span.owner, _ -> new ArrayList<>());
    span.flushes.forEach(ino -> flushes.add(recording.dir(ino)));
    span.cues.stream()
        .filter(it -> it.kind == Kind.FLUSHED)
        .forEach(it -> flushes.remove(recording.dir(it.ino)));
    furthest = null;
    var next = search(span, Set.of(), model);
    var exact = furthest;
    for (var kind : AllowedDeviation.OF_STEPS) {
      next = next.isEmpty() ? search(span, Set.of(kind), model) : next;
    }
    next = next.isEmpty() ? search(span, AllowedDeviation.OF_STEPS, model) : next;
    furthest = exact;
    if (exact != null
        && next.stream().allMatch(c -> c.departures().size() > best().departures().size())) {
      reasons.put(best().departures().size(), String.valueOf(exact.getMessage()));
    }
    if (span == span.owner.cutOff && span.owner.crash != null && !next.isEmpty()) {
      next = crash(span, CrashMatcher.of(span.owner.crash, span.owner.report), next);
    }
    accept(next);
  }

  /// Accounts for the crash that ends a span. The kernel has taken the whole step, and will halt
  /// before the rest of its messages arrive, unless it fails an assertion in the same function.
  private List<CandidateRun> crash(Span span, CrashMatcher death, List<CandidateRun> next) {
    var r = span.owner.rank;
    var live = next.stream().filter(c -> c.cluster().isAlive()).toList();
    var points = Vector.of(KillPoint.values());
    var named = points.filter(death::names);
    if (!named.isEmpty() && (live.isEmpty() || !reaches(span, named.head()))) {
      throw new LogMismatch(
          death.at(), "the kernel does not reach this kill point with the same messages sent");
    } else if (!named.isEmpty()
        || (!live.isEmpty() && points.exists(it -> death.suggests(it) && reaches(span, it)))) {
      return live;
    }
    var aborted =
        next.stream().filter(c -> Option.of(c.mds(r).assertion()).exists(death::fails)).toList();
    if (aborted.isEmpty() && live.isEmpty()) {
      throw new LogMismatch(
          death.at(),
          "Ceph crashes elsewhere than the kernel, which fails the assertion %s"
              .formatted(next.getFirst().mds(r).assertion()));
    }
    return aborted.isEmpty()
        ? live.stream()
            .map(c -> c.correct(AllowedDeviation.OTHER_CRASH, death.at(), r, t -> t))
            .toList()
        : aborted;
  }

  /// Whether the kernel can die at a kill point in a span, having sent exactly what Ceph has sent.
  /// Only a rank's first incarnation has kill points in the kernel, so a later one passes.
  private boolean reaches(Span span, KillPoint point) {
    return !span.owner.isFirst()
        || search(span, Set.of(), model.killingAt(TreeSet.of(point))).stream()
            .anyMatch(c -> c.cluster().isAlive() && c.mds(span.owner.rank).halted());
  }

  private void accept(List<CandidateRun> next) {
    if (next.isEmpty()) {
      throw Objects.requireNonNull(furthest);
    }
    int fewest = next.stream().mapToInt(c -> c.departures().size()).min().orElseThrow();
    candidates =
        next.stream().filter(c -> c.departures().size() == fewest).limit(MAX_CANDIDATES).toList();
  }

  /// Returns the candidates after a span. Its steps, trims, freezes and look-ups each keep their
  /// order, and the search tries every interleaving of the four.
  private List<CandidateRun> search(Span span, Set<AllowedDeviation> allowed, Model rules) {
    var moves =
        new EventInference(recording, span, allowed, epochs.floorEntry(span.epoch).getValue());
    var comparison = new SpanComparison(recording, span, allowed);
    boolean cutOff = span == span.owner.cutOff;
    var cues = Vector.ofAll(span.cues).filter(recording::concerns);
    var done = new ArrayList<CandidateRun>();
    for (var start : candidates) {
      Map<Vector<Cue>, List<CandidateRun>> layer =
          Map.of(cues, List.of(moves.dropPinned(start.under(rules))));
      for (int depth = 0; depth < cues.size(); depth++) {
        layer = advance(layer, depth, moves, comparison);
      }
      for (var c : layer.getOrDefault(Vector.empty(), List.of())) {
        attempt(
            c,
            cues.size(),
            done,
            x -> {
              var settled = moves.settle(x, flushing.getOrDefault(span.owner, List.of()));
              var assertion = settled.mds(span.owner.rank).assertion();
              if (assertion != null && !(cutOff && span.owner.crash != null)) {
                throw new LogMismatch(
                    span.at, "only the kernel fails the assertion %s".formatted(assertion));
              }
              var sent =
                  assertion == null
                      ? comparison.sends(settled, start.unsent(), cutOff && rules.kills().isEmpty())
                      : settled;
              return cutOff ? sent : comparison.after(sent, start.mds(span.owner.rank));
            });
      }
    }
    return done;
  }

  /// Takes one more cue in every possible way.
  ///
  /// @param layer the candidates, by the cues that they have yet to take
  private Map<Vector<Cue>, List<CandidateRun>> advance(
      Map<Vector<Cue>, List<CandidateRun>> layer,
      int depth,
      EventInference moves,
      SpanComparison comparison) {
    var next = new LinkedHashMap<Vector<Cue>, List<CandidateRun>>();
    layer.forEach((rest, found) -> {
      // A lock that refuses a later cue may be taken now, later, or not at all.
      var unlocked = Vector.ofAll(found).map(c -> rest.foldLeft(c, moves.requests()::prepare));
      var locked = unlocked.map(c -> rest.foldLeft(c, moves.requests()::refuse));
      for (var prepared :
          unlocked.appendAll(rest.exists(cue -> !cue.busy.isEmpty()) ? locked : List.of())) {
        for (var cue : rest.distinctBy(it -> it.kind.lane())) {
          var results = next.computeIfAbsent(rest.remove(cue), _ -> new ArrayList<>());
          for (var move : moves.of(cue)) {
            attempt(
                prepared,
                depth,
                results,
                c -> {
                  var moved = move.apply(comparison.before(c, cue));
                  return moves.span() == moves.span().owner.cutOff
                      ? moved
                      : moves.requests().confirm(moved, cue);
                });
          }
        }
      }
    });
    return next;
  }

  /// Adds the result of a move to `results`, unless it fails or is like one that is no worse.
  private void attempt(
      CandidateRun c, int depth, List<CandidateRun> results, UnaryOperator<CandidateRun> move) {
    try {
      var moved = move.apply(c);
      if (results.stream()
          .noneMatch(
              it -> it.departures().size() <= moved.departures().size() && it.isLike(moved))) {
        results.add(moved);
      }
    } catch (LogMismatch e) {
      if (furthest == null || depth > progress) {
        furthest = e;
        progress = depth;
      }
    }
  }
}
