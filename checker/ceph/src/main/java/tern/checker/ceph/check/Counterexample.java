package tern.checker.ceph.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tern.checker.ceph.describe.Actions;
import tern.checker.engine.Text;
import tern.checker.tlc.ActionCall;
import tern.kernel.Assertion;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.trace.TraceHeader;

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

  /// Returns a predicate with which `tern find` can search for this violation. Returns empty unless
  /// the violation is of an assertion or of one of the kernel's invariants.
  public Optional<String> situation() {
    if (Arrays.stream(Assertion.values()).anyMatch(it -> it.toString().equals(property))) {
      return Optional.of("any aborted on " + property);
    }
    return Invariants.mustHold()
            .exists(it -> it.kind() == Property.Kind.INV && it.name().equals(property))
        ? Optional.of(property + " fails")
        : Optional.empty();
  }

  /// Returns the arguments of a `tern` command that shows the first of `violations` as a web page.
  /// Returns an empty string if the list is empty.
  ///
  /// @param model the arguments that select the model
  public static String pageCommand(String model, List<Counterexample> violations) {
    if (violations.isEmpty()) {
      return "";
    }
    var steps = violations.getFirst().trace().stream().map(Actions::text).toList();
    return violations
        .getFirst()
        .situation()
        .map(it -> "find %s %s --format html".formatted(model, TraceHeader.quoted(it)))
        .orElse("page %s --steps %s".formatted(model, TraceHeader.quoted(String.join(";", steps))));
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
