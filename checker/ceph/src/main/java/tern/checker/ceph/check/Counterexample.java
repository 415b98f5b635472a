package tern.checker.ceph.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.checker.binding.Detail;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.describe.TraceDescription;
import tern.checker.ceph.format.Diagram;
import tern.checker.engine.Text;
import tern.checker.tlc.ActionCall;
import tern.harness.Paper;
import tern.kernel.cluster.Model;
import tern.tla.trace.ValuePath;

/// A violated property or a failed assertion, with its counterexample.
///
/// @param property the name of the property or assertion
/// @param trace the actions of a shortest counterexample
public record Counterexample(String property, List<ActionCall> trace) {
  public Counterexample {
    trace = List.copyOf(trace);
  }

  /// Returns the length of the counterexample.
  public int steps() {
    return trace.size();
  }

  /// Draws the trace, unless the kernel cannot take its steps.
  Optional<String> diagram(Model model, Paper paper, Detail detail) {
    var machine = new KernelMachine(model);
    var moves = new ArrayList<ValuePath.Move>();
    for (var call : trace) {
      var next =
          machine.moves(moves.isEmpty() ? machine.initial() : moves.getLast().next()).stream()
              .filter(it -> Actions.text(call).equals(String.valueOf(it.call())))
              .findFirst();
      if (next.isEmpty()) {
        return Optional.empty();
      }
      moves.add(next.get());
    }
    var story = TraceDescription.of(new ValuePath(machine.initial(), moves));
    var ending = new TraceConclusion(true, "✗ " + property + " is violated.");
    return Optional.of(Diagram.of(story, List.of(), ending, paper, detail));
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
}
