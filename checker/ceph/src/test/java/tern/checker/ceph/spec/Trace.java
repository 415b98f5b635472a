package tern.checker.ceph.spec;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.describe.TraceDescription;
import tern.checker.ceph.format.Diagram;
import tern.checker.ceph.model.ModelFile;
import tern.checker.engine.fuzz.Cut;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.harness.Paper;
import tern.tla.trace.ValuePath;

/// A behaviour of the spec or of the kernel, as a sample for jqwik.
///
/// @param steps the steps, of which the first holds the initial state
record Trace(ModelFile model, List<TraceStep> steps) {

  /// A sample that shrinks by dropping runs of steps. The remaining actions are taken again by the
  /// side that produced the trace, so every candidate is a behaviour of that side.
  ///
  /// @param successors the steps of that side from a state
  record Sample(Trace value, Function<Value, List<TraceStep>> successors)
      implements Shrinkable<Trace> {

    @Override
    public Stream<Shrinkable<Trace>> shrink() {
      var actions = value.actions();
      var cuts = new ArrayList<Cut>();
      Cut.offer(actions.size(), actions::size, cuts::add);
      return cuts.stream().map(cut -> new Sample(follow(cut.apply(actions)), successors));
    }

    /// Takes the actions in order, and skips any that is not enabled.
    private Trace follow(List<ActionCall> actions) {
      var steps = new ArrayList<>(List.of(value.steps().getFirst()));
      for (var action : actions) {
        successors.apply(steps.getLast().state()).stream()
            .filter(step -> step.action().equals(action))
            .findFirst()
            .ifPresent(steps::add);
      }
      return new Trace(value.model(), steps);
    }

    @Override
    public ShrinkingDistance distance() {
      return ShrinkingDistance.of(value.steps().size());
    }
  }

  List<ActionCall> actions() {
    return steps.stream().skip(1).map(TraceStep::action).toList();
  }

  /// Returns an error whose message shows the first `count` steps as a sequence diagram, with
  /// `problem` below it.
  AssertionError failure(int count, String problem, List<?> details) {
    var moves =
        steps.subList(1, count + 1).stream()
            .map(step ->
                new ValuePath.Move(
                    Actions.call(step.action().name(), step.action().parameters()), step.state()))
            .toList();
    var story = TraceDescription.of(new ValuePath(steps.getFirst().state(), moves));
    var ending =
        new TraceConclusion(true, "✗ " + problem)
            .with(details.stream().map(String::valueOf).toList());
    return new AssertionError(
        "\n" + Diagram.of(story, List.of("Model " + model.name()), ending, Paper.PLAIN));
  }

  @Override
  public String toString() {
    return actions().stream().map(Actions::text).collect(joining(", ", model.name() + ": [", "]"));
  }
}
