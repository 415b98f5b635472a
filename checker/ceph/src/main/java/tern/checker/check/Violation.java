package tern.checker.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tern.checker.tlc.ActionCall;
import tern.kernel.Assertion;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.trace.TraceHead;
import tern.words.story.Actions;

/// Something that should hold and does not.
///
/// @param property its name; of a reached assertion, the assertion's
/// @param trace the actions on a shortest way there
public record Violation(String property, List<ActionCall> trace) {
  public Violation {
    trace = List.copyOf(trace);
  }

  /// How many steps the way has.
  public int steps() {
    return trace.size();
  }

  /// The same in the language of `tern find`, which knows assertions and the kernel's invariants.
  public Optional<String> situation() {
    if (Arrays.stream(Assertion.values()).anyMatch(it -> it.toString().equals(property))) {
      return Optional.of("any aborted on " + property);
    }
    return Invariants.mustHold()
            .exists(it -> it.kind() == Property.Kind.INV && it.name().equals(property))
        ? Optional.of(property + " fails")
        : Optional.empty();
  }

  /// Returns the arguments with which `tern` shows the first violation in a browser; empty if there
  /// is none.
  ///
  /// @param model the arguments that select the model
  public static String pageCommand(String model, List<Violation> violations) {
    if (violations.isEmpty()) {
      return "";
    }
    var steps = violations.getFirst().trace().stream().map(Actions::text).toList();
    return violations
        .getFirst()
        .situation()
        .map(it -> "find %s %s --format html".formatted(model, TraceHead.quoted(it)))
        .orElse("page %s --steps %s".formatted(model, TraceHead.quoted(String.join(";", steps))));
  }

  /// Its name and its steps, a line each.
  List<String> lines() {
    var lines = new ArrayList<String>();
    lines.add(property + ", in " + Units.count(steps(), "step"));
    for (var call : trace) {
      lines.add("%4d  %s".formatted(lines.size(), Actions.text(call)));
    }
    return lines;
  }
}
