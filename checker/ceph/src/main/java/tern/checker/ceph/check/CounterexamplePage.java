package tern.checker.ceph.check;

import java.util.List;
import java.util.Optional;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.reduce.KernelViolation;
import tern.checker.ceph.reduce.KernelViolation.Death;
import tern.checker.ceph.reduce.KernelViolation.Forbidden;
import tern.tla.support.Shell;

/// Builds the `tern` command that shows a [Counterexample] in a browser or as a diagram.
public final class CounterexamplePage {
  private CounterexamplePage() {}

  /// Returns the arguments that show the first of `violations`, if there is one.
  ///
  /// @param model the arguments that select the model
  public static Optional<String> command(String model, List<Counterexample> violations) {
    return violations.stream().findFirst().map(it -> command(model, it));
  }

  /// Returns the arguments that draw, as text, the first of `violations` that `tern find` can
  /// search for.
  public static Optional<String> search(String model, List<Counterexample> violations) {
    return violations.stream()
        .flatMap(it -> situation(it.property()).stream())
        .findFirst()
        .map(it -> "find %s '%s'".formatted(model, it));
  }

  private static String command(String model, Counterexample violation) {
    var steps = violation.trace().stream().map(Actions::text).toList();
    return situation(violation.property())
        .map(it -> "find %s %s --format html".formatted(model, Shell.quoted(it)))
        .orElse("page %s --steps %s".formatted(model, Shell.quoted(String.join(";", steps))));
  }

  /// Returns a predicate with which `tern find` can search for a violation. Returns empty unless
  /// the violation is of an assertion or of one of the kernel's invariants.
  private static Optional<String> situation(String property) {
    return KernelViolation.named(property)
        .filter(it -> !(it instanceof Forbidden))
        .map(it -> it instanceof Death ? "any aborted on " + property : property + " fails");
  }
}
