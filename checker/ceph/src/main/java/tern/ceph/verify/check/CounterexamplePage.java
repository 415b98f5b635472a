package tern.ceph.verify.check;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.shrink.KernelViolation;
import tern.ceph.trace.shrink.KernelViolation.Death;
import tern.ceph.trace.shrink.KernelViolation.Forbidden;
import tern.engine.text.Shell;

/// Builds the `tern` command that shows a [Counterexample] in a browser or as a diagram.
public final class CounterexamplePage {
  private CounterexamplePage() {}

  /// Returns the arguments that show the first of `violations` that the kernel can show.
  ///
  /// @param model the arguments that select the model
  /// @param own the names of the invariants that the model's file adds
  public static Optional<String> command(
      String model, List<Counterexample> violations, List<String> own) {
    return inOrder(violations, own).findFirst().map(it -> command(model, it, own));
  }

  /// Puts the violations of the `own` invariants first, in their order. Leaves out the violations
  /// of the kernel's properties that only the spec has.
  static Stream<Counterexample> inOrder(List<Counterexample> violations, List<String> own) {
    return violations.stream()
        .filter(it -> it.inSpec() == null || KernelViolation.named(it.property()).isEmpty())
        .sorted(
            Comparator.comparingInt(
                it -> own.contains(it.property()) ? own.indexOf(it.property()) : own.size()));
  }

  /// Returns the arguments that draw, as text, the first of `violations` that `tern find` can
  /// search for.
  public static Optional<String> search(
      String model, List<Counterexample> violations, List<String> own) {
    return inOrder(violations, own)
        .flatMap(it -> situation(it.property(), own).stream())
        .findFirst()
        .map(it -> "find %s '%s'".formatted(model, it));
  }

  private static String command(String model, Counterexample violation, List<String> own) {
    var steps = violation.trace().stream().map(Actions::text).toList();
    return situation(violation.property(), own)
        .map(it -> "find %s %s --format html".formatted(model, Shell.quoted(it)))
        .orElse("page %s --steps %s".formatted(model, Shell.quoted(String.join(";", steps))));
  }

  /// Returns a predicate with which `tern find` can search for a violation. Returns empty unless
  /// the violation is of an assertion or of an invariant.
  private static Optional<String> situation(String property, List<String> own) {
    if (own.contains(property)) {
      return Optional.of(property + " fails");
    }
    return KernelViolation.named(property)
        .filter(it -> !(it instanceof Forbidden))
        .map(it -> it instanceof Death ? "any aborted on " + property : property + " fails");
  }
}
