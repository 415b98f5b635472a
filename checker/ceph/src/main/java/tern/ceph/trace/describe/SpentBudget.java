package tern.ceph.trace.describe;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// A budget that is all that prevents a step.
///
/// @param constant the constant that sets the budget, such as `MaxPins`
/// @param bound the constant's value
/// @param step the step that a larger budget would allow
public record SpentBudget(String constant, int bound, Cluster.Step step) {

  /// Returns the budget that prevents a wanted step from `cluster`, if a budget prevents one.
  public static Optional<SpentBudget> of(
      Model model, Cluster cluster, Predicate<Cluster.Step> wanted) {
    var refilled = refilled(cluster);
    for (var step : refilled.steps(model)) {
      for (var kind : Budget.Kind.values()) {
        if (cluster.budget().left(kind) == 0
            && step.next().budget().left(kind) == 0
            && wanted.test(step)) {
          return Optional.of(new SpentBudget(constant(kind), model.bounds().left(kind), step));
        }
      }
    }
    return Optional.empty();
  }

  /// Returns the name of the constant that sets a budget, such as `MaxExports`.
  public static String constant(Budget.Kind kind) {
    return "Max" + kind.name().charAt(0) + kind.name().substring(1).toLowerCase(Locale.ROOT);
  }

  /// Returns a copy of a state in which every spent budget allows one more step.
  public static Cluster refilled(Cluster c) {
    var budget = c.budget();
    for (var kind : Budget.Kind.values()) {
      budget = budget.with(kind, Math.max(1, budget.left(kind)));
    }
    return c.withBudget(budget);
  }

  /// Returns the budget's description, such as `the budget MaxPins = 1`.
  @Override
  public String toString() {
    return "the budget " + constant + " = " + bound;
  }
}
