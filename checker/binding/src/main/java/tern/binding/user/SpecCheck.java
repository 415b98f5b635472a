package tern.binding.user;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.PropertyVerdicts;
import tern.binding.RunningCheck;
import tern.binding.TraceView;
import tern.binding.report.ResultJson;
import tern.binding.spec.IdlePremises;
import tern.binding.spec.SpecMachine;
import tern.engine.explore.Limits;
import tern.engine.explore.Stop;
import tern.engine.report.Paper;
import tern.engine.run.Decisions;
import tern.engine.run.LimitAdvice;
import tern.engine.text.Warning;
import tern.engine.verdict.DeclaredActions;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tern.harness.Property;
import tern.harness.Result;
import tern.harness.Violation;
import tern.support.UserError;
import tern.tla.load.ConstrainedLiveness;
import tern.tla.load.TemporalCheck;
import tern.tla.load.TemporalCheck.Answer;
import tern.tla.load.TemporalCheck.Obstacle;
import tern.tla.wire.Remark;
import tools.jackson.databind.node.ObjectNode;

/// Implements `tern explore` for a TLA+ spec. The search checks the invariants and looks for a
/// deadlock, while TLC checks each `PROPERTY`.
final class SpecCheck implements RunningCheck<Object, Object> {
  private final SpecBinding binding;
  private final SpecMachine machine;

  /// Each `PROPERTY` that is not skipped.
  private final List<String> asked;

  private final TemporalCheck temporal;
  private final Duration time;
  private final long start = System.nanoTime();
  private final Map<String, SpecCounterexample> counterexamples = new HashMap<>();

  /// The violations for the next call of [#newViolations].
  private final List<Violation<Object, Object>> unreported = new ArrayList<>();

  SpecCheck(SpecBinding binding, Limits limits, Skips skips) {
    this.binding = binding;
    this.machine = binding.machine();
    this.asked = machine.spec().properties().stream().filter(it -> !skips.covers(it)).toList();
    this.time = limits.time();
    this.temporal = new TemporalCheck(machine.spec(), asked, time);
  }

  @Override
  public List<Violation<Object, Object>> newViolations() {
    temporal.answers().forEach(this::note);
    var violations = List.copyOf(unreported);
    unreported.clear();
    return violations;
  }

  /// Notes TLC's counterexample, if its answer has a new one.
  private void note(String property, Answer answer) {
    if (answer instanceof Answer.Violated it && !counterexamples.containsKey(property)) {
      var found = SpecCounterexample.of(binding, property, it.behaviour());
      counterexamples.put(property, found);
      unreported.add(found.violation());
    }
  }

  @Override
  public CommandResult finish(Result<Object, Object> searched, double seconds) {
    if (searched.failure().isPresent()) {
      return afterError(searched, searched.failure().get());
    }
    var graph = searched.graph();
    if (graph.stopped().equals(Optional.of(Stop.VIOLATION))) {
      temporal.close();
    }
    long maxStates = graph.complete() ? Long.MAX_VALUE : graph.size();
    var answers = temporal.await(maxStates);
    var result = merge(searched, answers, /* beside= */ List.of());
    if (result.holds() && !asked.isEmpty()) {
      result =
          result.with(
              result.decisions(),
              Warning.notes(new IdlePremises(machine.spec(), graph).notes(asked)));
    }
    var leftOut = binding.leftOutParts();
    List<String> unused = result.holds() ? leftOut.unusedFormulas() : List.of();
    var advice = result.advice(LimitAdvice.Caller.COMMAND, leftOut.reductions());
    var verdicts = new PropertyVerdicts<>(binding, result, this::view, advice);
    return new Verdicts(verdicts, answers, unused);
  }

  private CommandResult afterError(Result<Object, Object> searched, Result.Failure failure) {
    temporal.close();
    var answers = new LinkedHashMap<String, Answer>();
    var undecided = new Answer.Undecided("the search has ended with an error", Obstacle.LIMIT);
    for (var name : asked) {
      answers.put(
          name, temporal.answers().get(name) instanceof Answer.Violated it ? it : undecided);
    }
    var graph = searched.graph();
    var beside = FailedSearch.violationsBeside(binding, graph, failure.state());
    var result = merge(searched, answers, beside);
    return new FailedSearch(
        new PropertyVerdicts<>(binding, result, this::view, /* advice= */ Optional.empty()),
        binding.viewOfError(graph.path(failure.state())).orElseThrow(failure::error),
        failure.error());
  }

  private TraceView view(Violation<Object, Object> violation) {
    var ofTlc = counterexamples.get(violation.property());
    return ofTlc != null && ofTlc.violation().equals(violation)
        ? ofTlc.view()
        : binding.views().ofViolation(violation);
  }

  private static void requireNoError(String property, Answer answer) {
    if (answer instanceof Answer.Undecided(var reason, var obstacle)
        && obstacle == Obstacle.ERROR) {
      throw new UserError("TLC cannot evaluate PROPERTY %s: %s".formatted(property, reason));
    }
  }

  private static Warning doubt(String property, Answer.Undecided answer) {
    var text =
        answer.obstacle() == Obstacle.LIMIT
            ? "TLC's check of PROPERTY %s is incomplete: %s; raise that limit, or use smaller constants"
            : "TLC cannot check PROPERTY %s: %s";
    return Warning.doubtAbout(List.of(property), text.formatted(property, answer.reason()));
  }

  /// Adds TLC's answers and the warnings to the verdicts of the search.
  ///
  /// @param beside further violations, of which the search may have found some too
  private Result<Object, Object> merge(
      Result<Object, Object> result,
      Map<String, Answer> answers,
      List<Violation<Object, Object>> beside) {
    var checked = new ArrayList<>(result.decisions().checked());
    var unchecked = new ArrayList<>(result.decisions().unchecked());
    var violations = new ArrayList<>(result.violations());
    var undecided = new ArrayList<>(result.decisions().undecided());
    var further = beside.stream().filter(it -> undecided.remove(it.property())).toList();
    violations.addAll(further);
    unreported.addAll(further);
    var warnings =
        new ArrayList<>(
            ConstrainedLiveness.doubts(
                machine.spec(),
                it -> answers.get(it) instanceof Answer.Holds,
                time.minusNanos(System.nanoTime() - start)));
    warnings.forEach(it -> undecided.addAll(it.names()));
    answers.forEach((name, answer) -> {
      var property = Property.<Object>eventually(name, _ -> true); // only its name is used
      if (answer instanceof Answer.Undecided it) {
        warnings.add(doubt(name, it));
        undecided.add(name);
        unchecked.add(property);
      } else {
        checked.add(property);
      }
      note(name, answer);
      Optional.ofNullable(counterexamples.get(name))
          .ifPresent(it -> violations.add(it.violation()));
    });
    if (violations.isEmpty()) {
      answers.forEach(SpecCheck::requireNoError);
    }
    warnings.addAll(binding.warnings());
    warnings.addAll(machine.spec().config().postconditions());
    for (var doubt : machine.spec().remarks().all()) {
      if (doubt.kind() == Remark.Kind.CONSTRAINED_LIVENESS
          && (answers.get(doubt.subject()) instanceof Answer.Violated
              || undecided.contains(doubt.subject()))) {
        warnings.removeIf(it -> it.text().equals(doubt.text()));
      }
    }
    return result.with(
        new Decisions<>(checked, unchecked, checked.size(), violations, undecided), warnings);
  }

  @Override
  public void close() {
    temporal.close();
  }

  /// The verdicts, with TLC's answers and the unused formulas.
  private record Verdicts(
      PropertyVerdicts<Object, Object> verdicts, Map<String, Answer> answers, List<String> unused)
      implements CommandResult {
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
      return DeclaredActions.lineOfUnused(unused).map(it -> it + "\n").orElse("")
          + verdicts.summary(paper, detail);
    }

    @Override
    public String verdict(Paper paper) {
      return verdicts.verdict(paper);
    }

    @Override
    public String results() {
      return verdicts.results();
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
      return json;
    }
  }
}
