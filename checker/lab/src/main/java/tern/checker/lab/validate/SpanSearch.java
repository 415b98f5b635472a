package tern.checker.lab.validate;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import tern.checker.lab.validate.Span.LoggedEvent;
import tern.kernel.Dir;
import tern.kernel.cluster.Model;

/// A breadth-first search for the kernel's steps that account for one span. It tries every move for
/// each logged event, in every interleaving of the [Span.Sequence]s.
///
/// @param flushing the directories for which the rank still awaits a flush of sessions afterwards
record SpanSearch(
    Span span, Model model, EventInference moves, SpanComparison comparison, List<Dir> flushing) {
  /// Returns the runs that continue one of `starts` to the end of the span.
  List<CandidateRun> from(List<CandidateRun> starts, DeadEnds deadEnds) {
    var events = Vector.ofAll(span.events).filter(moves.recording()::concerns);
    var finished = new ArrayList<CandidateRun>();
    for (var start : starts) {
      var layer = Map.of(events, List.of(moves.dropPinned(start.under(model))));
      for (int depth = 0; depth < events.size(); depth++) {
        layer = nextLayer(layer, depth, deadEnds);
      }
      for (var run : layer.getOrDefault(Vector.empty(), List.of())) {
        deadEnds.attempt(events.size(), () -> finish(run, start), finished);
      }
    }
    return finished;
  }

  /// Follows one more event in every possible way.
  ///
  /// @param layer the runs, by the events that they have yet to follow
  private Map<Vector<LoggedEvent>, List<CandidateRun>> nextLayer(
      Map<Vector<LoggedEvent>, List<CandidateRun>> layer, int depth, DeadEnds deadEnds) {
    var next = new LinkedHashMap<Vector<LoggedEvent>, List<CandidateRun>>();
    layer.forEach((remaining, runs) -> {
      for (var run : withRequests(runs, remaining)) {
        for (var event : remaining.distinctBy(it -> it.kind.sequence())) {
          var results = next.computeIfAbsent(remaining.remove(event), _ -> new ArrayList<>());
          for (var move : moves.of(event)) {
            deadEnds.attempt(depth, () -> follow(run, event, move), results);
          }
        }
      }
    });
    return next;
  }

  /// Starts the requests that the remaining events need. A lock that makes one of them give up may
  /// be taken now, later, or not at all.
  private Vector<CandidateRun> withRequests(
      List<CandidateRun> runs, Vector<LoggedEvent> remaining) {
    var unlocked = Vector.ofAll(runs).map(c -> remaining.foldLeft(c, moves.requests()::prepare));
    var locked = unlocked.map(c -> remaining.foldLeft(c, moves.requests()::refuse));
    return remaining.exists(it -> !it.busy.isEmpty()) ? unlocked.appendAll(locked) : unlocked;
  }

  private CandidateRun follow(
      CandidateRun run, LoggedEvent event, UnaryOperator<CandidateRun> move) {
    var moved = move.apply(comparison.before(run, event));
    return span.isCutOff() ? moved : moves.requests().confirm(moved, event);
  }

  /// Ends the span, and compares the messages and the cache with the log.
  private CandidateRun finish(CandidateRun run, CandidateRun start) {
    var settled = moves.settle(run, flushing);
    var assertion = settled.mds(span.rank()).assertion();
    if (assertion != null && span.crash() == null) {
      throw new LogMismatch(span.at, "only the kernel fails the assertion " + assertion);
    }
    boolean maySendLess = span.isCutOff() && model.kills().isEmpty();
    var sent = assertion == null ? comparison.sends(settled, start.unsent(), maySendLess) : settled;
    return span.isCutOff() ? sent : comparison.after(sent, start.mds(span.rank()));
  }
}
