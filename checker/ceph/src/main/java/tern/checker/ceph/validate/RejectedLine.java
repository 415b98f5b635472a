package tern.checker.ceph.validate;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.correction.Attribution;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.describe.SpentBudget;
import tern.checker.engine.Text;
import tern.checker.value.Difference;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// A report of the first trace line that the kernel or the spec does not allow.
///
/// @param step the position of the line's step in the trace; 0 is the initial state
/// @param allowed the steps that the model allowed instead
/// @param differences the differences between the state in the line (left) and the most similar
///   state that the model allows there (right)
/// @param correction the name of the correction of the model that explains the mismatch, or null if
///   none does
public record RejectedLine(
    int line,
    int step,
    String what,
    List<String> allowed,
    List<Difference> differences,
    @Nullable String correction) {

  /// Creates a mismatch that no correction explains.
  public RejectedLine(
      int line, int step, String what, List<String> allowed, List<Difference> differences) {
    this(line, step, what, allowed, differences, null);
  }

  /// Returns a copy that gives a correction of the model as its reason.
  RejectedLine causedBy(Attribution cause) {
    return new RejectedLine(line, step, cause.toString(), allowed, differences, cause.correction());
  }

  /// Explains why the kernel does not allow a line.
  ///
  /// @param before the candidates before the line
  /// @param possible the candidates that the line's action leads to, none of which has its state
  static RejectedLine of(
      Model model,
      LoggedStep line,
      int step,
      List<CandidateState> before,
      List<CandidateState> possible) {
    var allowed =
        before.stream()
            .flatMap(it -> it.cluster().enabled(model).toJavaStream())
            .distinct()
            .map(it -> Actions.call(it).toString())
            .toList();
    var spent = spentBudget(model, line, before);
    if (possible.isEmpty()) {
      var why =
          spent
              .map(it -> ", because it " + exceeds(it))
              .orElseGet(() -> guard(model, line, before.getFirst().cluster()));
      return new RejectedLine(
          line.line(), step, line.call() + " is not enabled" + why, allowed, List.of());
    }
    var nearest =
        Collections.min(
            possible, Comparator.comparingInt(it -> line.differences(it.cluster()).size()));
    var differences = line.differences(nearest.cluster());
    var apart = " differs in " + Text.count(differences.size(), "place");
    if (step == 0) {
      return new RejectedLine(line.line(), 0, "the initial state" + apart, List.of(), differences);
    }
    var how =
        before.contains(nearest)
            ? "without a step"
            : "after " + Actions.call(nearest.past().head().event());
    var otherwise =
        spent
            .filter(it -> line.differences(it.step().next()).isEmpty())
            .map(it ->
                "; %s would match, but %s".formatted(Actions.call(it.step().event()), exceeds(it)))
            .orElse("");
    return new RejectedLine(
        line.line(),
        step,
        "the closest state of the model, " + how + "," + apart + otherwise,
        allowed,
        differences);
  }

  /// Returns a budget that prevents the line's step. If there is none, returns one that prevents
  /// the line's action, whatever the state after it.
  private static Optional<SpentBudget> spentBudget(
      Model model, LoggedStep line, List<CandidateState> before) {
    return first(
            model, before, it -> line.names(it.event()) && line.differences(it.next()).isEmpty())
        .or(() -> first(model, before, it -> line.names(it.event())));
  }

  private static Optional<SpentBudget> first(
      Model model, List<CandidateState> before, Predicate<Cluster.Step> wanted) {
    return before.stream()
        .flatMap(it -> SpentBudget.of(model, it.cluster(), wanted).stream())
        .findFirst();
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
