package tern.checker.ceph.check;

import java.util.ArrayList;
import java.util.List;
import tern.checker.ceph.describe.Actions;
import tern.checker.engine.Text;
import tern.checker.tlc.ActionCall;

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
