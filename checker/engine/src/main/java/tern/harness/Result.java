package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import tern.checker.engine.Internal;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;

/// The result of a [Check].
///
/// @param <S> a state
/// @param <E> an event
public final class Result<S, E> {
  private final StateGraph<S, E> graph;
  private final int properties;
  private final List<Violation<S, E>> violations;
  private final List<String> undecided;
  private final String fairness;
  private final List<String> warnings;
  private final int symmetrySample;
  private final List<String> neverHappened;

  /// Saves the trace of the violation with an index, and returns the lines that say how to open it.
  private final IntFunction<String> save;

  Result(
      StateGraph<S, E> graph,
      int properties,
      List<Violation<S, E>> violations,
      List<String> undecided,
      String fairness,
      List<String> warnings,
      int symmetrySample,
      List<String> neverHappened,
      IntFunction<String> save) {
    this.graph = graph;
    this.properties = properties;
    this.violations = List.copyOf(violations);
    this.undecided = List.copyOf(undecided);
    this.fairness = fairness;
    this.warnings = List.copyOf(warnings);
    this.symmetrySample = symmetrySample;
    this.neverHappened = neverHappened;
    this.save = save;
  }

  /// Returns this result with the verdicts and warnings of a check that has run beside the search.
  @Internal
  public Result<S, E> with(
      int properties,
      List<Violation<S, E>> violations,
      List<String> undecided,
      List<String> warnings) {
    return new Result<>(
        graph,
        properties,
        violations,
        undecided,
        fairness,
        warnings,
        symmetrySample,
        violations.isEmpty() ? neverHappened : List.of(),
        unused -> "");
  }

  /// Returns the reachable states and steps; incomplete if a limit was reached.
  @Internal
  public StateGraph<S, E> graph() {
    return graph;
  }

  /// Returns the number of properties checked.
  public int properties() {
    return properties;
  }

  /// Returns the fatal failures, the exceptions, and then the violated properties in their order.
  public List<Violation<S, E>> violations() {
    return violations;
  }

  /// Returns the names of the properties that are neither violated nor known to hold, because the
  /// search stopped early, a node failed, a step or the property itself threw, or a reduction left
  /// out liveness or deadlock.
  public List<String> undecided() {
    return undecided;
  }

  /// Returns the assumption under which the liveness properties were checked; empty if none was.
  public String fairness() {
    return fairness;
  }

  /// Returns a sentence for each likely mistake that leaves the verdicts valid, such as a check
  /// that cannot fail, or a [Fairness] that matches no step.
  public List<String> warnings() {
    return warnings;
  }

  /// Returns the number of states on whose steps the symmetry was tested; 0 without [symmetry
  /// reduction][Check#symmetry()].
  public int symmetrySample() {
    return symmetrySample;
  }

  /// Returns the number of states within the bound, which TLC calls distinct states. The graph also
  /// has the [#cuts].
  public int states() {
    return graph.size() - cuts();
  }

  /// Returns the number of states outside the bound that the search has reached. Each was checked,
  /// but not explored further.
  public int cuts() {
    return graph.outside();
  }

  /// Whether the search is complete, every property holds and no node has failed.
  public boolean holds() {
    return violations.isEmpty() && graph.complete();
  }

  /// Returns this result if every property holds. Intended for tests. Prints any warnings, and the
  /// actions that never happened, on standard error, as a test that passes shows nothing else.
  /// Saves each counterexample for `tern page`.
  ///
  /// @throws AssertionError with each violation, or if there was no property to check. The diagrams
  ///   are its cause.
  public Result<S, E> requireHolds() {
    if (!holds() || properties == 0) {
      var error = failure();
      graph.caught().forEach(it -> error.addSuppressed(it.thrown().exception()));
      throw error;
    }
    Warning.all(warnings).forEach(FuzzResult::print);
    DeclaredActions.line(neverHappened()).ifPresent(System.err::println);
    keptLine().ifPresent(System.err::println);
    return this;
  }

  private AssertionError failure() {
    if (violations.isEmpty()) {
      var verdict = holds() ? "No property was checked" : "The search is incomplete";
      return new AssertionError(verdict + "\n" + summary());
    }
    var parts = IntStream.range(0, violations.size()).mapToObj(this::partOfFailure);
    return FailureReport.of(parts.toList(), summary());
  }

  private FailureReport.Part partOfFailure(int index) {
    var violation = violations.get(index);
    var line = violation.what() + "\n";
    return new FailureReport.Part(
        violation.property(),
        violation.text().equals(line) ? "" : violation.text(),
        line,
        save.apply(index));
  }

  /// Returns the declared actions that no step has taken; none unless the check passes.
  @Internal
  public List<String> neverHappened() {
    return neverHappened;
  }

  /// Returns a diagram of each violation, followed by any warnings, assumed fairness and cuts, and
  /// a summary line with the size of the graph.
  @Override
  public String toString() {
    return violations.stream().map(it -> it + "\n").collect(joining()) + summary();
  }

  /// Returns the text that follows the diagrams.
  @Internal
  public String summary() {
    if (goals().isEmpty()) {
      var all = properties == 1 ? "the property holds" : "all " + properties + " properties hold";
      return summaryWith(Optional.of(all), List.of());
    }
    int others = properties - goals().size();
    var holding = others == 1 ? "1 property holds" : others + " properties hold";
    return summaryWith(others == 0 ? Optional.empty() : Optional.of(holding), List.of());
  }

  /// Like [#summary()], but a pass names the properties that hold.
  ///
  /// @param checked the names of all properties, including the reachability goals
  /// @param unchecked the names of the properties that the caller has left out
  @Internal
  public String summaryNaming(List<String> checked, List<String> unchecked) {
    var goals = goals();
    var others = checked.stream().filter(it -> !goals.contains(it)).toList();
    return summaryWith(clause(others, "holds", "hold"), unchecked);
  }

  /// Whether a property is an invariant that is violated by a failed assertion in its own code. The
  /// violation is named like `Exclusive throws AssertionError`.
  @Internal
  public boolean failsAssertion(String property) {
    return !goals().contains(property)
        && graph.caught().stream()
            .map(StateGraph.Caught::thrown)
            .anyMatch(
                it -> it.property().equals(property) && it.exception() instanceof AssertionError);
  }

  private List<String> goals() {
    return graph.verdicts().stream()
        .filter(it -> it.kind() == Question.Kind.REACH)
        .map(it -> it.name())
        .toList();
  }

  /// Returns a clause with the names as its subject, if there are any.
  private static Optional<String> clause(List<String> names, String singular, String plural) {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Plain.of(Text.listed(names, "and")) + " " + (names.size() == 1 ? singular : plural));
  }

  /// Returns the summary, with the clause that says which properties hold in case of a pass.
  private String summaryWith(Optional<String> holding, List<String> unchecked) {
    long cuts = graph.extent().outside();
    long states = graph.extent().size() - cuts;
    return Warning.sentences(warnings.stream().map(Plain::of).toList())
        + DeclaredActions.line(neverHappened()).map(it -> it + "\n").orElse("")
        + (fairness.isEmpty() ? "" : "Liveness assumes " + Plain.of(fairness) + ".\n")
        + (cuts == 0
            ? ""
            : "The bound cut the search at %s, checked but not explored.\n"
                .formatted(Text.count(cuts, "further state")))
        + graph.staleReport().map(it -> staleLine(it.dropped())).orElse("")
        + keptLine().map(it -> it + "\n").orElse("")
        + (symmetrySample == 0 ? "" : "States are counted up to symmetry.\n")
        + Text.format(
            "%s, %s, depth %d%s: %s",
            Text.count(states, "state"),
            Text.count(graph.transitions(), "step"),
            graph.depth(),
            graph.complete() ? "" : ", incomplete",
            verdict(holding, unchecked));
  }

  private static String staleLine(boolean dropped) {
    return dropped
        ? "Stale messages were dropped, and states are counted without them.\n"
        : "Stale messages were kept but not delivered, as the rounds that dropped them did not settle.\n";
  }

  private Optional<String> keptLine() {
    return graph.whyStaleKept().map(it -> "Stale messages were not dropped, as " + it + ".");
  }

  private String verdict(Optional<String> holding, List<String> unchecked) {
    if (!holds()) {
      var open =
          undecided.stream().filter(it -> !failsAssertion(it) && !unchecked.contains(it)).toList();
      return (violations.isEmpty() ? "no violation so far" : violations.size() + " violated")
          + (open.isEmpty() ? "" : "; not decided: " + Plain.of(String.join(", ", open)));
    }
    if (properties == 0 && !(undecided.isEmpty() && unchecked.isEmpty())) {
      return "no property was checked";
    }
    if (properties == 0) {
      return graph.state(StateGraph.INITIAL) instanceof SelfDescribing
          ? "no property was checked: name an INVARIANT in the .cfg file"
          : "no property was checked: implement Promises, or pass properties to Check.of";
    }
    var clauses = new ArrayList<String>();
    holding.ifPresent(it -> clauses.add(it + (cuts() == 0 ? "" : " within the bound")));
    clause(goals(), "is reachable", "are reachable").ifPresent(clauses::add);
    return String.join("; ", clauses);
  }
}
