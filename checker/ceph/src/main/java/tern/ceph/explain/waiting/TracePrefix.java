package tern.ceph.explain.waiting;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.ceph.trace.describe.DeliveryLog;
import tern.ceph.trace.describe.Participant;
import tern.checker.engine.Path;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;

/// The trace that led to a state. Steps are numbered from 1, and state 0 is the first known state.
final class TracePrefix {
  private final Path<Cluster, Event> path;

  /// The record of which step sent, received or lost each message. It is computed on first use.
  private @Nullable DeliveryLog log;

  private TracePrefix(Path<Cluster, Event> path) {
    this.path = path;
  }

  /// Returns the history that consists of the first `steps` steps of a trace.
  static TracePrefix of(Path<Cluster, Event> path, int steps) {
    return new TracePrefix(new Path<>(path.initial(), path.steps().subList(0, steps)));
  }

  /// Returns a history that has no steps and consists only of the state `cluster`.
  static TracePrefix of(Cluster cluster) {
    return new TracePrefix(new Path<>(cluster, List.of()));
  }

  /// Returns this history followed by the steps of `more`.
  TracePrefix then(Path<Cluster, Event> more) {
    return new TracePrefix(path.then(more.steps()));
  }

  /// Returns the number of steps.
  int steps() {
    return path.length();
  }

  /// Returns the state after the given number of steps.
  Cluster state(int steps) {
    return path.state(steps);
  }

  /// Returns the log of the messages that were sent and delivered in this history.
  DeliveryLog log() {
    if (log == null) {
      log = DeliveryLog.of(path);
    }
    return log;
  }

  /// Returns the step since which a condition has held without interruption, or 0 if it has held
  /// from the start. The condition must hold in the last state.
  ///
  /// @param holdsAfter tests the condition after a given number of steps
  int since(Predicate<Integer> holdsAfter) {
    int since = steps();
    while (since > 0 && holdsAfter.test(since - 1)) {
      since--;
    }
    return since;
  }

  /// Returns a reference such as `step 3 (FindStaleExportFreeze)`, or `the start` for step 0.
  String cite(int step) {
    return step == 0
        ? "the start"
        : "step %s (%s)"
            .formatted(step, path.steps().get(step - 1).event().getClass().getSimpleName());
  }

  /// Returns a suffix that names the step in which a message was sent, such as ` of step 3`. The
  /// suffix is empty if that step is unknown. `place` is the message's position in the channel,
  /// from 0.
  String ofStep(Rank from, Rank to, int place) {
    int sentIn =
        steps() == 0
            ? 0
            : log().inFlight(Participant.of(from), Participant.of(to)).get(place).sentIn();
    return sentIn == 0 ? "" : " of step " + sentIn;
  }

  /// Describes whether a message from one rank to another was received, dropped or lost. Of the
  /// matching messages that are no longer in flight, describes the one that left the channel last.
  /// Returns empty if there is none.
  Optional<String> fate(Rank from, Rank to, Predicate<Message> wanted) {
    return steps() == 0 ? Optional.empty() : log().fate(from, to, wanted);
  }
}
