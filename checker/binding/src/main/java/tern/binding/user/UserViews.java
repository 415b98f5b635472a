package tern.binding.user;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.binding.PropertyVerdicts;
import tern.binding.TraceView;
import tern.binding.report.DotGraph;
import tern.binding.report.DotGraph.Mark;
import tern.binding.report.TraceConclusion;
import tern.checker.engine.Path;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.engine.diff.Change;
import tern.engine.explore.StateGraph;
import tern.engine.report.TraceEnd;
import tern.engine.text.Plain;
import tern.harness.Violation;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;

/// Builds the views of the traces and the state graph of a user's protocol.
record UserViews(UserBinding binding) {
  /// Returns the view of a replayed trace, which ends with the divergence or with any violations.
  TraceView ofReplay(Trace trace, TraceReplay.Outcome outcome) {
    var target = UserReplayTarget.of(binding, trace);
    var behaviour = TraceReplay.run(trace, target).behaviour();
    Predicate<Object> violating = violations()::anyIn;
    var path = target.path(violating);
    var end =
        behaviour.repeated().isEmpty()
            ? new TraceEnd.Finite()
            : TraceEnd.forever(target.pathAfter(behaviour.stem(), violating).length());
    var conclusion =
        Stream.concat(
                violations().of(path).map(it -> "✗ " + Plain.of(it)),
                binding.failingParts(path.last()))
            .toList();
    if (outcome instanceof TraceReplay.Divergence divergence) {
      var ending = TraceConclusion.of(trace, divergence);
      conclusion = lines(ending.headline(), ending.lines());
    } else if (conclusion.isEmpty()) {
      conclusion = trace.head().unconfirmedEnding();
    }
    return new UserTrace(binding, path, end, /* violates= */ !conclusion.isEmpty(), conclusion);
  }

  /// Returns the view of a finite path, with a headline and notes under its diagram.
  TraceView ofPath(Path<Object, Object> path, String headline, List<String> notes) {
    boolean violates = violations().anyIn(path.last());
    return new UserTrace(binding, path, new TraceEnd.Finite(), violates, lines(headline, notes));
  }

  /// Returns the view of a difference between two classes, of which this one allows the steps.
  ///
  /// @param labels the names of the two versions
  TraceView ofChange(Change<Object, Object> change, List<String> labels) {
    var lines = new ArrayList<String>();
    if (change.instead().isPresent()) {
      lines.add("Under %s, the last step gives different values:".formatted(labels.getLast()));
      for (var it :
          Diff.between((Value) change.path().last(), (Value) change.instead().get().next())) {
        lines.add("  • %s: %s".formatted(it.path(), it.right() == null ? "absent" : it.right()));
      }
    }
    var path = UserReplayTarget.javaPathOf(binding, binding.behaviour(change.path()));
    return new UserTrace(binding, path, new TraceEnd.Finite(), /* violates= */ false, lines);
  }

  /// Returns the view of a counterexample, which is infinite if it violates a liveness property.
  TraceView ofViolation(Violation<Object, Object> violation) {
    var steps = Stream.concat(violation.path().steps().stream(), violation.cycle().stream());
    var path = new Path<>(violation.path().initial(), steps.toList());
    boolean infinite =
        binding.livenessProperties().anyMatch(it -> it.name().equals(violation.property()));
    var end = infinite ? TraceEnd.forever(violation.cycle().size()) : new TraceEnd.Finite();
    return UserTrace.violating(
        binding, path, end, PropertyVerdicts.verdictLines(binding, violation));
  }

  /// Returns a state graph in DOT format, with initial states in bold and states that violate an
  /// invariant in red.
  String dot(StateGraph<Object, Object> graph) {
    var dot = new DotGraph();
    for (int number = 0; number < graph.size(); number++) {
      int from = number;
      var state = graph.state(from);
      var marks = new ArrayList<Mark>();
      if (from < graph.starts()) {
        marks.add(Mark.BOLD);
      }
      if (violations().anyIn(state)) {
        marks.add(Mark.RED);
      }
      dot.box(from, List.of(UserSteps.state(state).toString()), marks);
      graph.forEachStep(
          from, (event, to) -> dot.arrow(from, to, UserSteps.call(event).plain(), List.of()));
    }
    return dot.text(binding.name());
  }

  private FinalViolations violations() {
    return new FinalViolations(binding);
  }

  private static List<String> lines(String first, List<String> rest) {
    return Stream.concat(Stream.of(first), rest.stream()).toList();
  }
}
