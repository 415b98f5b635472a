package tern.checker.ceph.check;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tern.checker.ceph.describe.Actions;
import tern.kernel.Assertion;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.trace.TraceHeader;

/// Builds the `tern` command that shows a [Counterexample] in a browser.
public final class CounterexamplePage {
  private CounterexamplePage() {}

  /// Returns the arguments that show the first of `violations`, if there is one.
  ///
  /// @param model the arguments that select the model
  public static Optional<String> command(String model, List<Counterexample> violations) {
    return violations.stream().findFirst().map(it -> command(model, it));
  }

  private static String command(String model, Counterexample violation) {
    var steps = violation.trace().stream().map(Actions::text).toList();
    return situation(violation.property())
        .map(it -> "find %s %s --format html".formatted(model, TraceHeader.quoted(it)))
        .orElse("page %s --steps %s".formatted(model, TraceHeader.quoted(String.join(";", steps))));
  }

  /// Returns a predicate with which `tern find` can search for a violation. Returns empty unless
  /// the violation is of an assertion or of one of the kernel's invariants.
  static Optional<String> situation(String property) {
    if (Arrays.stream(Assertion.values()).anyMatch(it -> it.toString().equals(property))) {
      return Optional.of("any aborted on " + property);
    }
    return Invariants.mustHold()
            .exists(it -> it.kind() == Property.Kind.INV && it.name().equals(property))
        ? Optional.of(property + " fails")
        : Optional.empty();
  }
}
