package tern.ceph.verify.validate;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.SpentBudget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Finds the budget or the guard because of which the kernel does not allow a line. Each method
/// receives the candidate states before the line, and returns a clause, which may be empty.
final class RejectionCause {
  private RejectionCause() {}

  /// Says why the line's action is not enabled.
  static String ofAction(Model model, LoggedStep line, List<Cluster> before) {
    return spentBudget(model, line, before)
        .map(it -> ", because it " + exceeds(it))
        .orElseGet(() -> guard(model, line, before.getFirst()));
  }

  /// Names a step that would lead to the line's state, but for a budget.
  static String ofState(Model model, LoggedStep line, List<Cluster> before) {
    return spentBudget(model, line, before)
        .filter(it -> line.differences(it.step().next()).isEmpty())
        .map(it ->
            "; %s would match, but %s".formatted(Actions.call(it.step().event()), exceeds(it)))
        .orElse("");
  }

  /// Returns a budget that prevents the line's step. If there is none, returns one that prevents
  /// the line's action, whatever the state after it.
  private static Optional<SpentBudget> spentBudget(
      Model model, LoggedStep line, List<Cluster> before) {
    return first(
            model, before, it -> line.names(it.event()) && line.differences(it.next()).isEmpty())
        .or(() -> first(model, before, it -> line.names(it.event())));
  }

  private static Optional<SpentBudget> first(
      Model model, List<Cluster> before, Predicate<Cluster.Step> wanted) {
    return before.stream().flatMap(it -> SpentBudget.of(model, it, wanted).stream()).findFirst();
  }

  private static String exceeds(SpentBudget budget) {
    return "exceeds %s; raise it with --set %s=N".formatted(budget, budget.constant());
  }

  /// Returns the clause that names the conjunct that disables the line's event, apart from budgets.
  private static String guard(Model model, LoggedStep line, Cluster cluster) {
    var event = line.event();
    return event != null
            && SpentBudget.refilled(cluster).apply(model, event)
                instanceof Cluster.Outcome.Disabled(var conjunct)
        ? ", because it requires " + conjunct
        : "";
  }
}
