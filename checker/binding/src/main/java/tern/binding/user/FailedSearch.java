package tern.binding.user;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.PropertyVerdicts;
import tern.binding.TraceView;
import tern.binding.spec.SpecMachine;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.value.SpecState;
import tern.engine.explore.StateGraph;
import tern.engine.report.Paper;
import tern.engine.report.TraceEnd;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.verdict.Judgement;
import tern.harness.Violation;
import tools.jackson.databind.node.ObjectNode;

/// The result of a search of a spec that an error of evaluation has ended.
///
/// @param verdicts the violations that were met before the error, or beside it
/// @param trace the trace to the state that has the error
record FailedSearch(
    PropertyVerdicts<Object, Object> verdicts, TraceView trace, RuntimeException error)
    implements CommandResult {

  /// Returns the violations that the graph may lack: those of the states up to the failed one, and
  /// of its successors by the actions that TLC can evaluate.
  static List<Violation<Object, Object>> violationsBeside(
      SpecBinding binding, StateGraph<Object, Object> graph, int failed) {
    var machine = binding.machine();
    var before =
        IntStream.rangeClosed(Math.min(graph.expanded(), failed), failed)
            .filter(it -> !violatedIn(machine, graph.state(it)).isEmpty())
            .mapToObj(graph::path);
    var path = graph.path(failed);
    var last = (SpecState) path.last();
    var after =
        Stream.of(last)
            .filter(machine.predicates()::isWithinConstraints)
            .flatMap(it -> machine.steps(it).stream())
            .map(it -> path.then(List.of(new Step<Object, Object>(it.event(), it.next()))));
    var first = new LinkedHashMap<String, Violation<Object, Object>>();
    Stream.concat(before, after)
        .forEach(it ->
            violatedIn(machine, it.last())
                .forEach(name -> first.putIfAbsent(name, violation(binding, name, it))));
    return List.copyOf(first.values());
  }

  private static List<String> violatedIn(SpecMachine machine, Object state) {
    return machine.predicates().violatedIn((SpecState) state);
  }

  private static Violation<Object, Object> violation(
      SpecBinding binding, String name, Path<Object, Object> path) {
    var line = "✗ " + Plain.of(name) + " does not hold after " + Text.count(path.length(), "step");
    var view = UserTrace.violating(binding, path, new TraceEnd.Finite(), List.of(line));
    return new Violation<>(name, line, path, List.of(), it -> view.diagram(it, Detail.BRIEF));
  }

  private boolean hasViolation() {
    return !verdicts.result().violations().isEmpty();
  }

  @Override
  public Judgement judgement() {
    return verdicts.judgement();
  }

  @Override
  public String text(Paper paper, Detail detail) {
    return verdicts.violations(paper) + summary(paper, detail);
  }

  @Override
  public String summary(Paper paper, Detail detail) {
    return trace.diagram(paper, detail) + (hasViolation() ? "\n" : "") + verdict(paper);
  }

  @Override
  public String verdict(Paper paper) {
    var ending =
        "The search has ended with an error: " + Plain.of(String.valueOf(error.getMessage()));
    return hasViolation() ? verdicts.totals() + verdicts.results(List.of(ending)) : "";
  }

  @Override
  public Optional<TraceView> counterexample() {
    return verdicts.counterexample().or(() -> Optional.of(trace));
  }

  @Override
  public ObjectNode json() {
    var json = verdicts.json();
    json.putObject("error")
        .put("what", error.getMessage())
        .put("steps", trace.length())
        .putArray("trace")
        .addAll(trace.steps());
    return json;
  }
}
