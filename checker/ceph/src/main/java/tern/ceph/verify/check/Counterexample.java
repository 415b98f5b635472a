package tern.ceph.verify.check;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.Detail;
import tern.binding.report.TraceConclusion;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.format.Diagram;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.engine.report.Paper;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.tlc.Behaviour;
import tern.tla.trace.ValuePath;

/// A violated property or a failed assertion, with its counterexample.
///
/// @param property the name of the property or assertion
/// @param trace the actions of a shortest counterexample
/// @param inSpec the counterexample with the spec's states if only TLC has found it; otherwise null
public record Counterexample(String property, List<ActionCall> trace, @Nullable ValuePath inSpec) {
  public Counterexample {
    trace = List.copyOf(trace);
  }

  /// Creates a counterexample that the kernel has found.
  public Counterexample(String property, List<ActionCall> trace) {
    this(property, trace, /* inSpec= */ null);
  }

  /// Converts a path of the kernel.
  public static Counterexample of(String property, Path<Cluster, Event> path) {
    var events = path.steps().stream().map(Step::event);
    return new Counterexample(property, events.map(Actions::encode).toList());
  }

  /// Converts TLC's counterexample. Its trace includes the action that closes a loop.
  static Counterexample ofTlc(String property, Behaviour behaviour) {
    var states = behaviour.steps();
    var steps = new ArrayList<>(states.stream().skip(1).toList());
    var trace = new ArrayList<>(steps.stream().map(TraceStep::action).toList());
    var repeated = OptionalInt.empty();
    var loop = behaviour.loop();
    if (loop != null) {
      trace.add(loop.action());
      if (!loop.action().equals(ActionCall.STUTTER)) {
        steps.add(new TraceStep(loop.action(), states.get(loop.backTo()).state()));
      }
      repeated = OptionalInt.of(steps.size() - loop.backTo());
    }
    var moves = steps.stream().map(Counterexample::move).toList();
    var path = states.isEmpty() ? null : new ValuePath(states.getFirst().state(), moves, repeated);
    return new Counterexample(property, trace, path);
  }

  private static ValuePath.Move move(TraceStep step) {
    var action = step.action();
    return new ValuePath.Move(Actions.call(action.name(), action.parameters()), step.state());
  }

  /// Returns the length of the counterexample.
  public int steps() {
    return trace.size();
  }

  /// Returns the kernel's events, up to the first action that the kernel does not have.
  List<Event> events() {
    return trace.stream()
        .map(it -> Actions.event(Actions.call(it.name(), it.parameters())))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }

  /// Returns a heading, followed by a diagram if only TLC has found the counterexample, since no
  /// other command can then draw it. Otherwise returns [#lines].
  List<String> drawn(Paper paper, Detail detail) {
    if (inSpec == null) {
      return lines();
    }
    var ending = new TraceConclusion(/* bad= */ true, "✗ " + property + " is violated.");
    var diagram = Diagram.of(TraceDescription.of(inSpec), List.of(), ending, paper, detail);
    return Stream.concat(lines().stream().limit(1), diagram.lines().skip(1)).toList();
  }

  /// Returns a heading with the property's name, followed by one line for each step.
  List<String> lines() {
    var lines = new ArrayList<String>();
    lines.add(property + ", in " + Text.count(steps(), "step"));
    for (var call : trace) {
      lines.add("%4s  %s".formatted(lines.size(), Actions.text(call)));
    }
    return lines;
  }

  /// Returns the [#lines] as a paragraph.
  public String text() {
    return lines().stream().map(Plain::of).collect(joining("\n", "", "\n\n"));
  }
}
