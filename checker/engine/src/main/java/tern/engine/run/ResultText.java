package tern.engine.run;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.MergeCheck;
import tern.engine.explore.StateGraph;
import tern.engine.report.FailureReport;
import tern.engine.report.SelfDescribing;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.verdict.DeclaredActions;
import tern.harness.Result;
import tern.harness.Violation;

/// The text of a [Result], for tests and commands.
public record ResultText<S, E>(Result<S, E> result) {
  /// Prints the remarks on a pass on standard error.
  public void printRemarks() {
    result.remarks().lines().forEach(System.err::println);
    DeclaredActions.line(result.neverHappened()).ifPresent(System.err::println);
    keptLine().ifPresent(System.err::println);
    sampleLine().ifPresent(System.err::println);
  }

  /// Saves the traces, and returns the error of a test that does not pass.
  public AssertionError failure() {
    if (result.violations().isEmpty()) {
      return result.judgement().failure(summary());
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
  public String summary() {
    int count = result.properties();
    if (!result.undecided().isEmpty()) {
      return summaryWithNames();
    }
    if (result.goals().isEmpty()) {
      var all = count == 1 ? "the property holds" : "all " + count + " properties hold";
      return summaryWith(Optional.of(all));
    }
    int others = count - result.goals().size();
    var holding = others == 1 ? "1 property holds" : others + " properties hold";
    return summaryWith(others == 0 ? Optional.empty() : Optional.of(holding));
  }

  /// Like [#summary], but names the properties that hold.
  public String summaryWithNames() {
    var others = new ArrayList<>(PropertyLists.names(result.decisions().checked()));
    others.removeAll(result.goals());
    others.removeAll(result.undecided());
    return summaryWith(clause(others, "holds", "hold"));
  }

  /// Returns a clause with the names as its subject, if there are any.
  private static Optional<String> clause(List<String> names, String singular, String plural) {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Plain.of(Text.listed(names, "and")) + " " + (names.size() == 1 ? singular : plural));
  }

  /// Returns the summary, with the clause that says which properties hold in case of a pass.
  private String summaryWith(Optional<String> holding) {
    var graph = result.graph();
    var fairness = result.fairness();
    long cuts = graph.extent().outside();
    long states = graph.extent().size() - cuts;
    return result.remarks().lines().stream().map(it -> it + "\n").collect(joining())
        + DeclaredActions.line(result.neverHappened()).map(it -> it + "\n").orElse("")
        + (fairness.isEmpty() ? "" : "Liveness assumes " + Plain.of(fairness) + ".\n")
        + (cuts == 0
            ? ""
            : "The bound cut the search at %s, checked but not explored.\n"
                .formatted(Text.count(cuts, "further state")))
        + graph.staleReport().map(it -> staleLine(it.dropped())).orElse("")
        + keptLine().map(it -> it + "\n").orElse("")
        + sampleLine().map(it -> it + "\n").orElse("")
        + graph
            .keptApartBy()
            .filter(_ -> graph.equalStatesSample().isEmpty())
            .map(it ->
                "Equal states behave differently, so those that differ in "
                    + it
                    + " are counted apart.\n")
            .orElse("")
        + (result.symmetrySample() > 0 || graph.storesClasses()
            ? "States are counted up to symmetry.\n"
            : "")
        + Text.format(
            "%s, %s, depth %d%s: %s",
            Text.count(states, "state"),
            Text.count(graph.transitions(), "step"),
            graph.depth(),
            graph.complete() ? "" : ", incomplete",
            verdict(holding));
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

  private Optional<String> sampleLine() {
    return result.graph().equalStatesSample().stream().mapToObj(MergeCheck::sampleLine).findFirst();
  }

  private String verdict(Optional<String> holding) {
    var clauses = new ArrayList<String>();
    if (!result.violations().isEmpty()) {
      clauses.add(result.violations().size() + " violated");
    } else if (!result.graph().complete()) {
      clauses.add("no violation so far");
    } else if (result.properties() == 0) {
      clauses.add(
          result.decisions().unchecked().isEmpty() ? noProperty() : "no property was checked");
    } else if (result.isInDoubt()) {
      clauses.add("no violation found");
    } else {
      holding.ifPresent(it -> clauses.add(it + (result.cuts() == 0 ? "" : " within the bound")));
      clause(result.goals(), "is reachable", "are reachable").ifPresent(clauses::add);
    }
    var open =
        result.decisions().undecided().stream().filter(it -> !result.failsAssertion(it)).toList();
    if (!open.isEmpty()) {
      clauses.add("not decided: " + Plain.of(String.join(", ", open)));
    }
    return String.join("; ", clauses);
  }

  /// Says that no property was checked, and how to declare one.
  public String noProperty() {
    return result.graph().state(StateGraph.INITIAL) instanceof SelfDescribing
        ? "no property was checked: name an INVARIANT in the .cfg file"
        : "no property was checked: implement Promises, or pass properties to Check.of";
  }
}
