package tern.lab.validate;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tern.kernel.Dir;
import tern.kernel.cluster.Model;
import tern.lab.validate.EventInference.Move;

/// A breadth-first search for the kernel's steps that account for one span. It tries every move for
/// each logged event, in every interleaving of the [LoggedEvent.Sequence]s.
final class SpanSearch {
  /// The outcome of a search.
  ///
  /// @param runs the runs that reach the end of the span
  /// @param deadEnds the moves that have contradicted the log
  record Result(List<CandidateRun> runs, DeadEnds deadEnds) {}

  private final SpanContext context;
  private final Span span;
  private final Model model;
  private final EventInference inference;
  private final InferredRequests requests;
  private final List<Dir> flushing;
  private final DeadEnds deadEnds = new DeadEnds();

  /// Prepares one search.
  ///
  /// @param epoch the kernel's epoch of the map that the rank has in the span
  /// @param flushing the directories for which the rank still awaits a flush of sessions afterwards
  SpanSearch(SpanContext context, Model model, int epoch, List<Dir> flushing) {
    this.context = context;
    this.span = context.span();
    this.model = model;
    this.inference = new EventInference(context, epoch);
    this.requests = new InferredRequests(context);
    this.flushing = flushing;
  }

  /// Continues each of `starts` to the end of the span, in every possible way.
  Result from(List<CandidateRun> starts) {
    var events = Vector.ofAll(span.events).filter(this::isModelled);
    var finished = new ArrayList<CandidateRun>();
    for (var start : starts) {
      var layer = Map.of(events, List.of(inference.beginSpan(start.withModel(model))));
      for (int depth = 0; depth < events.size(); depth++) {
        layer = nextLayer(layer, depth);
      }
      for (var run : layer.getOrDefault(Vector.empty(), List.of())) {
        deadEnds.attempt(events.size(), () -> finish(run, start), finished);
      }
    }
    return new Result(finished, deadEnds);
  }

  /// Whether a logged event concerns the kernel's directories and messages.
  private boolean isModelled(LoggedEvent event) {
    return switch (event.kind) {
      case TRIM_INODE, TRIM_DIRFRAG -> context.tree().find(event.ino).isPresent();
      case SEND -> event.message != null && event.message.summary.isPresent();
      default -> true;
    };
  }

  /// Follows one more event in every possible way.
  ///
  /// @param layer the runs, by the events that they have yet to follow
  private Map<Vector<LoggedEvent>, List<CandidateRun>> nextLayer(
      Map<Vector<LoggedEvent>, List<CandidateRun>> layer, int depth) {
    var next = new LinkedHashMap<Vector<LoggedEvent>, List<CandidateRun>>();
    layer.forEach((remaining, runs) -> {
      var firstOfEachSequence = remaining.distinctBy(it -> it.kind.sequence());
      for (var run : withRequests(runs, remaining)) {
        for (var event : firstOfEachSequence) {
          var results = next.computeIfAbsent(remaining.remove(event), _ -> new ArrayList<>());
          for (var move : inference.moves(event)) {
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
    var unlocked = Vector.ofAll(runs).map(run -> remaining.foldLeft(run, requests::startDelays));
    var locked = unlocked.map(run -> remaining.foldLeft(run, requests::startRefusal));
    return remaining.exists(LoggedEvent::refusesMigration) ? unlocked.appendAll(locked) : unlocked;
  }

  private CandidateRun follow(CandidateRun run, LoggedEvent event, Move move) {
    var moved = move.apply(new DirfragComparison(context).compare(run, event));
    if (!span.isCutOff()) {
      requests.requireSameDelays(moved, event);
    }
    return moved;
  }

  /// Ends the span, and compares the messages and the cache with the log.
  private CandidateRun finish(CandidateRun followed, CandidateRun start) {
    var r = span.rank();
    var run = requests.release(inference.endSpan(followed), flushing);
    var assertion = run.mds(r).assertion();
    if (assertion == null) {
      run = compareMessages(run, start);
    } else if (span.crash() == null) {
      throw new LogMismatch(span.at, "only the kernel fails the assertion " + assertion);
    }
    return span.isCutOff()
        ? run
        : new CacheComparison(context, start.mds(r), run.mds(r)).compare(run);
  }

  /// Compares the sent messages. A daemon that dies may send fewer than the kernel, unless the
  /// model lets the kernel die at a kill point too.
  private CandidateRun compareMessages(CandidateRun run, CandidateRun start) {
    var messages = new MessageComparison(context);
    var paired = messages.pair(run);
    if (span.isCutOff() && model.kills().isEmpty()) {
      return messages.dropUnpaired(paired);
    }
    messages.requireAllPaired(paired, start.unsent());
    return paired;
  }
}
