package tern.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.checker.engine.Internal;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;

/// The text of a [Result], for tests and commands.
@Internal
public record ResultText<S, E>(Result<S, E> result) {
  /// Prints the remarks on a pass on standard error.
  void printRemarks() {
    Warning.all(result.warnings()).forEach(FuzzResult::print);
    DeclaredActions.line(result.neverHappened()).ifPresent(System.err::println);
    keptLine().ifPresent(System.err::println);
  }

  /// Saves the traces, and returns the error of a test that does not pass.
  AssertionError failure() {
    if (result.violations().isEmpty()) {
      var verdict = result.holds() ? "No property was checked" : "The search is incomplete";
      return new AssertionError(verdict + "\n" + summary());
    }
    var parts = result.violations().stream().map(ResultText::partOfFailure);
    return FailureReport.of(parts.toList(), summary());
  }

  private static FailureReport.Part partOfFailure(Violation<?, ?> violation) {
    var line = violation.what() + "\n";
    var text = violation.text();
    return new FailureReport.Part(
        violation.property(), text.equals(line) ? "" : text, line, violation.save.get());
  }

  /// Returns the text that follows the diagrams.
  String summary() {
    int count = result.properties();
    if (result.goals().isEmpty()) {
      var all = count == 1 ? "the property holds" : "all " + count + " properties hold";
      return summaryWith(Optional.of(all), List.of());
    }
    int others = count - result.goals().size();
    var holding = others == 1 ? "1 property holds" : others + " properties hold";
    return summaryWith(others == 0 ? Optional.empty() : Optional.of(holding), List.of());
  }

  /// Like [#summary], but a pass names the properties that hold, and the unchecked properties are
  /// left to the caller.
  public String summaryWithNames() {
    var others = new ArrayList<>(PropertyLists.names(result.decisions().checked()));
    others.removeAll(result.goals());
    var unchecked = PropertyLists.names(result.decisions().unchecked());
    return summaryWith(clause(others, "holds", "hold"), unchecked);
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
    var graph = result.graph();
    var fairness = result.fairness();
    long cuts = graph.extent().outside();
    long states = graph.extent().size() - cuts;
    return Warning.sentences(result.warnings().stream().map(Plain::of).toList())
        + DeclaredActions.line(result.neverHappened()).map(it -> it + "\n").orElse("")
        + (fairness.isEmpty() ? "" : "Liveness assumes " + Plain.of(fairness) + ".\n")
        + (cuts == 0
            ? ""
            : "The bound cut the search at %s, checked but not explored.\n"
                .formatted(Text.count(cuts, "further state")))
        + graph.staleReport().map(it -> staleLine(it.dropped())).orElse("")
        + keptLine().map(it -> it + "\n").orElse("")
        + (result.symmetrySample() == 0 ? "" : "States are counted up to symmetry.\n")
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
    return result
        .graph()
        .whyStaleKept()
        .map(it -> "Stale messages were not dropped, as " + it + ".");
  }

  private String verdict(Optional<String> holding, List<String> unchecked) {
    if (!result.holds()) {
      var open =
          result.undecided().stream()
              .filter(it -> !result.failsAssertion(it) && !unchecked.contains(it))
              .toList();
      return (result.violations().isEmpty()
              ? "no violation so far"
              : result.violations().size() + " violated")
          + (open.isEmpty() ? "" : "; not decided: " + Plain.of(String.join(", ", open)));
    }
    if (result.properties() == 0 && !(result.undecided().isEmpty() && unchecked.isEmpty())) {
      return "no property was checked";
    }
    if (result.properties() == 0) {
      return result.graph().state(StateGraph.INITIAL) instanceof SelfDescribing
          ? "no property was checked: name an INVARIANT in the .cfg file"
          : "no property was checked: implement Promises, or pass properties to Check.of";
    }
    var clauses = new ArrayList<String>();
    holding.ifPresent(it -> clauses.add(it + (result.cuts() == 0 ? "" : " within the bound")));
    clause(result.goals(), "is reachable", "are reachable").ifPresent(clauses::add);
    return String.join("; ", clauses);
  }
}
