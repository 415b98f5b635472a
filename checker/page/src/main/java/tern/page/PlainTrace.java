package tern.page;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.play.BrokenAssumption;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.TraceDescription;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.Trace;
import tern.tla.trace.ValuePath;

/// A trace as a plain list of steps, each with the changes that it made. The page shows a trace in
/// this form if the kernel cannot replay it.
///
/// @param participants the names of the diagram's columns
/// @param initial the initial state, or null if the trace records no states
/// @param repeated the number of final steps that repeat forever; empty for a finite trace
/// @param headline the outcome of the trace, as far as it is known
record PlainTrace(
    List<String> participants,
    List<JsonObject> steps,
    @Nullable Value initial,
    OptionalInt repeated,
    String headline) {
  /// The value of the JSON member `loop` for a finite trace.
  static final int NO_LOOP = -1;

  /// The name of the only column in the diagram of an unknown protocol.
  private static final String UNNAMED = "";

  /// Converts a trace of Ceph's protocol. Each step is explained from the states recorded in the
  /// trace.
  ///
  /// @param problem the reason why the replay failed, or null if there was no model to replay it on
  static PlainTrace ofKernel(Trace trace, @Nullable String problem) {
    var behaviour = ValuePath.of(trace);
    var description = TraceDescription.of(behaviour);
    var steps = new ArrayList<JsonObject>();
    for (var step : description.steps()) {
      steps.add(
          RunDescription.toJson(step, BrokenAssumption.NONE)
              .with("state", behaviour.state(step.number())));
    }
    var participants = description.nodes().stream().map(Participant::toString).toList();
    var headline =
        problem != null
            ? problem
            : TraceConclusions.of(
                    behaviour, "No model of this page fits the trace, so no property was checked.")
                .headline();
    return new PlainTrace(participants, steps, behaviour.initial(), behaviour.repeated(), headline);
  }

  /// Converts a trace of an unknown protocol, using only its actions and the differences between
  /// its states.
  static PlainTrace ofAnyProtocol(Trace trace, String headline) {
    var recorded = trace.steps();
    var steps = new ArrayList<JsonObject>();
    int first = trace.hasStates() ? 1 : 0; // a trace with states begins with the initial state
    for (int i = first; i < recorded.size(); i++) {
      var before = i == 0 ? null : recorded.get(i - 1).state();
      steps.add(step(steps.size() + 1, before, recorded.get(i)));
    }
    return new PlainTrace(
        List.of(UNNAMED), steps, recorded.getFirst().state(), trace.repeated(), headline);
  }

  private static JsonObject step(int number, @Nullable Value before, RecordedStep step) {
    var after = step.state();
    List<String> changes =
        before == null || after == null
            ? List.of()
            : new SpecState(before).changesTo(new SpecState(after));
    var title = step.call() == null ? "" : step.call().toString();
    var firstChange = changes.isEmpty() ? TraceDescription.NOTHING : changes.getFirst();
    return new JsonObject()
        .with("n", number)
        .with("title", title)
        .with("label", title.isEmpty() ? firstChange : title)
        .with("at", UNNAMED)
        .with("changes", changes)
        .with("sent", List.of())
        .with("state", after);
  }

  /// Returns the object that the page's scripts read.
  JsonObject toJson() {
    var plain =
        new JsonObject().with("nodes", participants).with("steps", steps).with("initial", initial);
    return new JsonObject()
        .with("plain", plain)
        .with("loop", repeated.orElse(NO_LOOP))
        .with("headline", headline);
  }
}
