package tern.checker.binding.userclass;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tern.checker.binding.CommandResult;
import tern.checker.binding.Detail;
import tern.checker.binding.PropertyVerdicts;
import tern.checker.binding.RunningCheck;
import tern.checker.binding.TraceView;
import tern.checker.binding.ViolationText;
import tern.checker.binding.report.ResultJson;
import tern.checker.conform.LeftOutParts;
import tern.checker.conform.TemporalCheck;
import tern.checker.conform.TemporalCheck.Answer;
import tern.checker.conform.TemporalCheck.Obstacle;
import tern.checker.engine.Limits;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Stop;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;
import tern.checker.tlc.wire.Doubt;
import tern.harness.DeclaredActions;
import tern.harness.Paper;
import tern.harness.Property;
import tern.harness.Violation;
import tern.tla.UserError;
import tools.jackson.databind.node.ObjectNode;

/// Implements `tern explore` for a TLA+ spec. The search checks the invariants and looks for a
/// deadlock, while TLC checks each `PROPERTY`.
final class SpecCheck implements RunningCheck<Object, Object> {
  private final ClassBinding binding;
  private final SpecMachine machine;
  private final Limits limits;
  private final TemporalCheck temporal;
  private final Map<String, SpecCounterexample> counterexamples = new HashMap<>();
  private final Set<String> announced = new HashSet<>();

  SpecCheck(ClassBinding binding, SpecMachine machine, Limits limits) {
    this.binding = binding;
    this.machine = machine;
    this.limits = limits;
    this.temporal = new TemporalCheck(machine.spec(), limits.time());
  }

  @Override
  public List<ViolationText> newViolations(Paper paper) {
    var texts = new ArrayList<ViolationText>();
    temporal
        .answers()
        .forEach((name, answer) -> {
          if (answer instanceof Answer.Violated violated && announced.add(name)) {
            var found = counterexample(name, violated);
            var text = found.view().diagram(paper, Detail.BRIEF) + "\n";
            texts.add(new ViolationText(PropertyVerdicts.key(found.violation()), text));
          }
        });
    return texts;
  }

  private SpecCounterexample counterexample(String name, Answer.Violated violated) {
    return counterexamples.computeIfAbsent(
        name, _ -> SpecCounterexample.of(binding, name, violated.behaviour()));
  }

  @Override
  public CommandResult finish(StateGraph<Object, Object> graph, double seconds) {
    var searched = binding.decide(graph, limits);
    if (graph.stopped().equals(Optional.of(Stop.VIOLATION))) {
      temporal.close();
    }
    long maxStates = graph.complete() ? Long.MAX_VALUE : graph.size();
    var answers = temporal.await(maxStates);
    var deadlock =
        machine
            .deadlocks()
            .firstIn(graph)
            .map(it ->
                binding.explainPath(
                    graph.path(it), deadlockLine(graph.path(it).length()), List.of()));
    var merged = merge(searched, answers, deadlock.isPresent(), /* beside= */ List.of());
    List<String> unused =
        merged.result().holds() ? new LeftOutParts(machine.spec()).unusedFormulas() : List.of();
    return new Verdicts(binding.withAdvice(merged), answers, deadlock, unused);
  }

  @Override
  public Optional<CommandResult> afterError(
      StateGraph<Object, Object> graph, int state, RuntimeException error) {
    temporal.close();
    machine.errors().tolerate();
    var answers = new LinkedHashMap<String, Answer>();
    var undecided = new Answer.Undecided("the search has ended with an error", Obstacle.LIMIT);
    for (var name : machine.spec().properties()) {
      answers.put(
          name, temporal.answers().get(name) instanceof Answer.Violated it ? it : undecided);
    }
    var beside = FailedSearch.violationsBeside(machine, graph, state);
    var verdicts = merge(binding.decide(graph, limits), answers, /* deadlocks= */ false, beside);
    return new ClassViews(binding)
        .ofError(graph.path(state))
        .map(it -> new FailedSearch(verdicts, it, error));
  }

  private static void requireNoError(String property, Answer answer) {
    if (answer instanceof Answer.Undecided(var reason, var obstacle)
        && obstacle == Obstacle.ERROR) {
      throw new UserError("TLC cannot evaluate PROPERTY %s: %s".formatted(property, reason));
    }
  }

  private static void requireNoLimit(String property, Answer answer) {
    if (answer instanceof Answer.Undecided(var reason, var obstacle)
        && obstacle == Obstacle.LIMIT) {
      throw new UserError(
          "TLC's check of PROPERTY %s is incomplete: %s; raise that limit, or use smaller constants"
              .formatted(property, reason));
    }
  }

  private static String deadlockLine(int steps) {
    return "No step is enabled after %s.".formatted(Text.count(steps, "step"));
  }

  /// Adds TLC's answers and the warnings to the verdicts of the search.
  ///
  /// @param beside further violations, of which the search may have found some too
  private PropertyVerdicts<Object, Object> merge(
      PropertyVerdicts<Object, Object> searched,
      Map<String, Answer> answers,
      boolean deadlocks,
      List<Violation<Object, Object>> beside) {
    var result = searched.result();
    var declared = new ArrayList<>(searched.declared());
    var checked = new ArrayList<>(searched.checked());
    var violations = new ArrayList<>(result.violations());
    var undecided = new ArrayList<>(result.undecided());
    beside.stream().filter(it -> undecided.remove(it.property())).forEach(violations::add);
    var warnings = new ArrayList<>(result.warnings());
    var views = new HashMap<Violation<Object, Object>, TraceView>();
    answers.forEach((name, answer) -> {
      var property = Property.<Object>eventually(name, _ -> true); // only its name is used
      declared.add(property);
      if (answer instanceof Answer.Undecided(var reason, _)) {
        warnings.add("PROPERTY %s is not decided: %s".formatted(name, reason));
      } else {
        checked.add(property);
      }
      if (answer instanceof Answer.Violated violated) {
        var found = counterexample(name, violated);
        violations.add(found.violation());
        views.put(found.violation(), found.view());
      }
    });
    if (violations.isEmpty()) {
      answers.forEach(SpecCheck::requireNoError);
    }
    binding.doubts().forEach(it -> warnings.add(it.text()));
    for (var doubt : machine.spec().doubts().others()) {
      if (doubt.kind() == Doubt.Kind.CONSTRAINED_LIVENESS
          && answers.get(doubt.subject()) instanceof Answer.Violated) {
        warnings.remove(doubt.text());
      }
    }
    if (deadlocks) {
      warnings.add(
          "TLC would fail with this deadlock; say CHECK_DEADLOCK TRUE or FALSE in the .cfg file");
    }
    var merged = result.with(checked.size(), violations, undecided, warnings);
    return new PropertyVerdicts<>(
        binding,
        declared,
        checked,
        searched.check(),
        merged,
        it -> views.containsKey(it) ? views.get(it) : searched.view().apply(it),
        /* advice= */ Optional.empty());
  }

  @Override
  public void close() {
    temporal.close();
  }

  /// The verdicts, with the trace to a deadlock of which they warn, and the unused formulas.
  private record Verdicts(
      PropertyVerdicts<Object, Object> verdicts,
      Map<String, Answer> answers,
      Optional<TraceView> deadlock,
      List<String> unused)
      implements CommandResult {
    @Override
    public boolean holds() {
      boolean holds = verdicts.holds();
      if (holds) {
        answers.forEach(SpecCheck::requireNoLimit);
      }
      return holds;
    }

    @Override
    public String text(Paper paper, Detail detail, Set<ViolationText.Key> printed) {
      return verdicts.violations(paper, printed)
          + deadlock.map(it -> it.diagram(paper, detail)).orElse("")
          + DeclaredActions.lineOfUnused(unused).map(it -> it + "\n").orElse("")
          + verdicts.summary()
          + verdicts.resultsAfterSummary(deadlockResult());
    }

    @Override
    public String verdict(Paper paper) {
      return verdicts.summary() + verdicts.resultsUnlessStopped(deadlockResult());
    }

    @Override
    public String results() {
      return verdicts.results(deadlockResult());
    }

    private List<String> deadlockResult() {
      return deadlock.stream()
          .map(it -> Warning.of("a deadlock after " + Text.count(it.length(), "step")).line())
          .toList();
    }

    @Override
    public Optional<TraceView> counterexample() {
      return verdicts.counterexample();
    }

    @Override
    public ObjectNode json() {
      var json = verdicts.json();
      json.withArray("properties")
          .valueStream()
          .filter(it -> answers.containsKey(it.path("name").asString()))
          .forEach(it -> ((ObjectNode) it).put("kind", "temporal"));
      json.put("livenessChecked", !answers.isEmpty() && !json.has("notChecked"));
      ResultJson.addIfAny(json, "unused", unused);
      deadlock.ifPresent(it ->
          json.putObject("deadlock")
              .put("steps", it.length())
              .putArray("trace")
              .addAll(it.steps()));
      return json;
    }
  }
}
