package tern.ceph.verify.liveness;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tern.binding.report.TraceConclusion;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.engine.Path;
import tern.engine.liveness.Obligation;
import tern.engine.liveness.QuiescenceResult;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;

/// Builds the sentences of a [TraceEnding].
record EndingWords(Model model, Set<FairSource> without) {
  static final String ALL_END = "no export, import, recovery or stop stays in progress forever.";

  private static final String FAIR =
      "The cycle is weakly fair: each fair source of steps either takes a step in it or is disabled in one of its states.";

  /// Describes the earliest safety violation on a path, ignoring the path's last step. Returns
  /// empty if there is none.
  ///
  /// @param own a user's invariants, which even the initial state may violate
  Optional<TraceConclusion> earlierViolation(Path<Cluster, Event> path, List<Property> own) {
    for (int step = 0; step < path.length(); step++) {
      var before = path.state(Math.max(0, step - 1));
      var violations = KernelViolation.in(model, own, before, path.state(step));
      if (!violations.isEmpty()) {
        var names =
            violations.stream().map(KernelViolation::name).collect(Collectors.joining(", "));
        return Optional.of(
            new TraceConclusion(
                /* bad= */ true,
                "✗ The last state violates nothing, but %s violates %s."
                    .formatted(step == 0 ? "the initial state" : "step " + step, names),
                List.of("Use --reduce to end the trace at that step."),
                List.of()));
      }
    }
    return Optional.empty();
  }

  /// Describes a stuck state, from which the cluster can reach neither quiescence nor an assertion
  /// failure.
  TraceConclusion stuck(Cluster last) {
    return new TraceConclusion(
        /* bad= */ true,
        "✗ "
            + QuiescenceResult.PROPERTY
            + " does not hold: the cluster cannot come to rest from this state.",
        List.of(
            "At rest, either every export and import has ended and no message is in flight, or all"
                + " unfinished work waits for a standby or for a client to connect.",
            enabledSteps("Enabled here", last)),
        List.of(QuiescenceResult.PROPERTY));
  }

  /// Describes a liveness violation.
  ///
  /// @param endless the exports, imports, recoveries and stops that never end
  /// @param steps the number of steps at the end of `path` that repeat forever
  TraceConclusion violated(List<Obligation> endless, Path<Cluster, Event> path, int steps) {
    var headlines = new ArrayList<String>();
    for (var property : propertiesOf(endless)) {
      var tasks = endless.stream().filter(task -> task.property().equals(property.toString()));
      headlines.add("✗ %s does not hold: %s.".formatted(property, neverEnd(tasks.toList())));
    }
    return new TraceConclusion(
        /* bad= */ true,
        String.join(" ", headlines),
        meaning(endless, path, steps),
        namesOf(endless),
        TraceEnding.conditions(without),
        List.of());
  }

  /// Returns sentences that explain a liveness violation: which properties are violated because the
  /// tasks in `endless` never end, and why the trace is weakly fair.
  List<String> meaning(List<Obligation> endless, Path<Cluster, Event> path, int steps) {
    var lines = new ArrayList<String>();
    for (var property : propertiesOf(endless)) {
      lines.add(property + ": " + property.sentence());
      lines.add("Without it: " + property.withoutIt());
    }
    if (steps == 0) {
      lines.add(enabledSteps("Enabled here, but not under weak fairness", path.last()));
      lines.addAll(exemptions(endless, path.last()));
    } else {
      lines.add(where(path.length(), steps) + " " + FAIR);
    }
    if (!without.isEmpty()) {
      lines.add(
          Vector.ofAll(without).sorted().mkString("Fairness is not assumed for: ", ", ", "."));
    }
    return lines;
  }

  /// Returns sentences that name the exempt wait of the tasks in `endless`, and the tasks that it
  /// does not explain. Returns none if it explains no task.
  private List<String> exemptions(List<Obligation> endless, Cluster last) {
    var others = new ArrayList<Obligation>();
    var sentences = new LinkedHashSet<String>();
    for (var task : endless) {
      Exemption.of(model, last, task)
          .ifPresentOrElse(it -> sentences.add(it.sentence()), () -> others.add(task));
    }
    if (sentences.isEmpty()) {
      return List.of();
    }
    if (!others.isEmpty()) {
      sentences.add("That does not explain why " + neverEnd(others) + ".");
    }
    return List.of(String.join(" ", sentences) + " " + Exemption.CAVEAT);
  }

  /// Returns sentences that explain why a trace violates no liveness property, although the tasks
  /// in `endless` never end. The trace is not weakly fair: the actions in `denied` stay enabled but
  /// are never taken.
  List<String> unfair(List<Obligation> endless, List<Event> denied) {
    return List.of(
        "In this trace %s, but only because a fair action stays enabled and is never taken: %s."
            .formatted(neverEnd(endless), actionList(denied)),
        "With --without %s the trace violates %s."
            .formatted(TraceCycle.kinds(denied), properties(endless)));
  }

  /// Describes the tasks that are still in progress at the end of a trace, and the enabled fair
  /// actions.
  String inProgress(List<Obligation> tasks, List<Event> fairSteps) {
    var names = tasks.stream().map(Obligation::what).collect(Collectors.joining(", "));
    return "Still in progress: "
        + names
        + (fairSteps.isEmpty() ? "." : "; enabled fair actions: " + actionList(fairSteps) + ".");
  }

  private String enabledSteps(String what, Cluster last) {
    var steps = last.steps(model).map(Cluster.Step::event).asJava();
    return steps.isEmpty() ? "No action is enabled here." : what + ": " + actionList(steps) + ".";
  }

  private String actionList(List<Event> some) {
    return some.stream()
        .map(event -> Actions.call(event).toString())
        .collect(Collectors.joining(", "));
  }

  /// Returns a sentence that says which steps of a trace repeat forever.
  ///
  /// @param length the length of the trace
  /// @param steps the number of repeating steps at the end of the trace
  static String where(int length, int steps) {
    return steps == 0
        ? "No further step is taken."
        : "The state after step %s equals the state %s, and these steps repeat forever: %s to %s."
            .formatted(length, after(length - steps), length - steps + 1, length);
  }

  static String after(int steps) {
    return steps == 0 ? "at the start" : "after step " + steps;
  }

  /// Returns a clause such as `r0's export of /a to r1 (attempt 1) never ends`.
  static String neverEnd(List<Obligation> tasks) {
    return tasks.stream().map(Obligation::what).collect(Collectors.joining(" and "))
        + (tasks.size() == 1 ? " never ends" : " never end");
  }

  /// Returns the names of the properties that require these tasks to end.
  static String properties(List<Obligation> tasks) {
    return String.join(" and ", namesOf(tasks));
  }

  private static List<String> namesOf(List<Obligation> tasks) {
    return propertiesOf(tasks).stream().map(Object::toString).toList();
  }

  private static List<LivenessProperties.Property> propertiesOf(List<Obligation> tasks) {
    return Arrays.stream(LivenessProperties.Property.values())
        .filter(property ->
            tasks.stream().anyMatch(task -> task.property().equals(property.toString())))
        .toList();
  }
}
