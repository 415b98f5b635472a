package tern.binding.user;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.partitioningBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.PropertyVerdicts;
import tern.binding.RunningCheck;
import tern.binding.TraceView;
import tern.binding.referee.Referee;
import tern.binding.report.ResultJson;
import tern.binding.spec.IdlePremises;
import tern.binding.spec.SpecMachine;
import tern.checker.engine.Path;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.Limits;
import tern.engine.explore.Stop;
import tern.engine.report.Paper;
import tern.engine.run.Decisions;
import tern.engine.run.LimitAdvice;
import tern.engine.text.Warning;
import tern.engine.verdict.DeclaredActions;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tern.harness.Check;
import tern.harness.Property;
import tern.harness.Result;
import tern.harness.Violation;
import tern.support.UserError;
import tern.tla.load.ConstrainedLiveness;
import tern.tla.load.TemporalCheck;
import tern.tla.load.TemporalCheck.Answer;
import tern.tla.load.TemporalCheck.Obstacle;
import tern.tla.wire.PropertyShape;
import tern.tla.wire.Remark;
import tools.jackson.databind.node.ObjectNode;

/// Implements `tern explore` for a TLA+ spec. The search checks the invariants, looks for a
/// deadlock, and checks each `PROPERTY` that single states and steps decide. A run of TLC checks
/// the others meanwhile. The [Referee] must accept what the search has found.
final class SpecCheck implements RunningCheck<Object, Object> {
  private final SpecBinding binding;
  private final SpecMachine machine;

  /// Each `PROPERTY` that is not skipped.
  private final List<String> asked;

  /// Those of the [#asked] properties that the search checks.
  private final List<Property<Object>> searchedProperties;

  /// Those that neither the search nor TLC can decide under a reduction.
  private final List<String> omitted;

  private final Referee referee;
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
    var taken = PropertyLists.names(machine.properties()); // a search needs distinct names
    var candidates = asked.stream().filter(it -> !taken.contains(it)).toList();
    @SuppressWarnings("unchecked") // the binding's states are those of the spec
    var whole = (List<Property<Object>>) (List<?>) machine.safety().whole(candidates);
    this.searchedProperties = whole;
    var names = PropertyLists.names(whole);
    this.omitted = machine.isReduced() ? beyondSteps() : List.of();
    this.referee = new Referee(machine, names, /* operators= */ List.of());
    var others = asked.stream().filter(it -> !names.contains(it) && !omitted.contains(it));
    this.temporal = new TemporalCheck(machine.spec(), others.toList(), time);
  }

  /// Returns the asked properties that single states and steps do not decide.
  private List<String> beyondSteps() {
    return machine.spec().shapes().stream()
        .filter(it -> it.hasLiveness() || it.hasOtherSafety())
        .map(PropertyShape::name)
        .filter(asked::contains)
        .toList();
  }

  @Override
  public Check<Object, Object> extend(Check<Object, Object> search) {
    return search.check(searchedProperties);
  }

  @Override
  public boolean confirms(Violation<Object, Object> violation) {
    return isOfTlc(violation) || referee.confirms(violation.property(), violation.path());
  }

  private boolean isOfTlc(Violation<Object, Object> violation) {
    var ofTlc = counterexamples.get(violation.property());
    return ofTlc != null && ofTlc.violation().equals(violation);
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
    var graph = searched.graph();
    var confirmed = confirmed(searched);
    if (searched.failure().isPresent()) {
      var failure = searched.failure().get();
      var beside = FailedSearch.violationsBeside(binding, graph, failure.state());
      return afterError(
          confirmed, beside, failure.error(), Optional.of(graph.path(failure.state())));
    }
    if (graph.complete() && (searched.violations().isEmpty() || hasHoldingProperty(searched))) {
      referee.review(graph);
    }
    if (referee.failure().orElse(null) instanceof Referee.Failure(var error, var path)) {
      var doubt = Warning.unfinished(binding.name() + ": " + error.getMessage());
      return afterError(
          confirmed.with(confirmed.decisions(), List.of(doubt)), List.of(), error, path);
    }
    if (graph.stopped().equals(Optional.of(Stop.VIOLATION))) {
      temporal.close();
    }
    long maxStates = graph.complete() ? Long.MAX_VALUE : graph.size();
    var answers = new LinkedHashMap<>(temporal.await(maxStates));
    answers.putAll(checkFailed(searched, maxStates));
    var result = merge(confirmed, answers, /* beside= */ List.of());
    if (result.holds() && !asked.isEmpty()) {
      result =
          result.with(
              result.decisions(),
              Warning.notes(new IdlePremises(machine.spec(), graph).notes(asked)));
    }
    var leftOut = binding.leftOutParts();
    List<String> unused = result.holds() ? leftOut.unusedFormulas() : List.of();
    List<String> reductions = machine.isReduced() ? List.of() : leftOut.reductions();
    var advice = result.advice(LimitAdvice.Caller.COMMAND, reductions);
    var verdicts = new PropertyVerdicts<>(binding, result, this::view, advice);
    return new Verdicts(verdicts, asked, referee, unused);
  }

  /// Has TLC run on each property that the search could not evaluate, and has not found violated.
  private Map<String, Answer> checkFailed(Result<Object, Object> searched, long maxStates) {
    var violated = searched.violations().stream().map(Violation::property).toList();
    var failed = machine.safety().failed().stream().filter(it -> !violated.contains(it)).toList();
    if (failed.isEmpty()) {
      return Map.of();
    }
    var left = time.minusNanos(System.nanoTime() - start);
    try (var check = new TemporalCheck(machine.spec(), failed, left)) {
      return check.await(maxStates);
    }
  }

  /// Returns a result in which each violation that TLC does not confirm is undecided.
  private Result<Object, Object> confirmed(Result<Object, Object> searched) {
    var all = searched.decisions();
    var violations = all.violations().stream().collect(partitioningBy(this::confirms));
    var doubtful = requireNonNull(violations.get(false)).stream().map(Violation::property);
    var undecided = Stream.concat(all.undecided().stream(), doubtful).toList();
    return searched.with(
        new Decisions<>(
            all.checked(),
            all.unchecked(),
            all.count(),
            requireNonNull(violations.get(true)),
            undecided),
        List.of());
  }

  private static boolean hasHoldingProperty(Result<Object, Object> result) {
    var violated = result.violations().stream().map(Violation::property).toList();
    return result.decisions().checked().stream()
        .anyMatch(it -> !violated.contains(it.name()) && !result.undecided().contains(it.name()));
  }

  /// Returns the result of a search with an error of evaluation.
  ///
  /// @param path the steps to the state that has the error
  private CommandResult afterError(
      Result<Object, Object> searched,
      List<Violation<Object, Object>> beside,
      RuntimeException error,
      Optional<Path<Object, Object>> path) {
    temporal.close();
    var answers = new LinkedHashMap<String, Answer>();
    var undecided = new Answer.Undecided("the search has ended with an error", Obstacle.LIMIT);
    for (var name : temporal.properties()) {
      answers.put(
          name, temporal.answers().get(name) instanceof Answer.Violated it ? it : undecided);
    }
    var result = merge(searched, answers, beside.stream().filter(this::confirms).toList());
    return new FailedSearch(
        new PropertyVerdicts<>(binding, result, this::view, /* advice= */ Optional.empty()),
        path.flatMap(binding::viewOfError).orElseThrow(() -> error),
        error);
  }

  private TraceView view(Violation<Object, Object> violation) {
    return isOfTlc(violation)
        ? requireNonNull(counterexamples.get(violation.property())).view()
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
    checked.removeIf(it -> answers.containsKey(it.name())); // TLC has taken it over
    undecided.removeAll(answers.keySet());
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
    if (!omitted.isEmpty()) {
      warnings.add(
          Warning.doubtAbout(
              omitted,
              "liveness is not checked under symmetry reduction: %s; search without the reduction"
                  .formatted(String.join(", ", omitted))));
      undecided.addAll(omitted);
      omitted.forEach(it -> unchecked.add(named(it)));
    }
    answers.forEach((name, answer) -> {
      var property = named(name);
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
    // Each PROPERTY has its place from the configuration, whoever has checked it.
    checked.sort(Comparator.comparingInt(it -> asked.indexOf(it.name())));
    violations.sort(Comparator.comparingInt(it -> asked.indexOf(it.property())));
    referee.doubt().ifPresent(warnings::addFirst);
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

  /// Returns a property of which only the name is used.
  private static Property<Object> named(String name) {
    return Property.eventually(name, _ -> true);
  }

  @Override
  public void close() {
    temporal.close();
  }

  /// The verdicts, with the referee's report and the unused formulas.
  ///
  /// @param temporal the name of each `PROPERTY` that was asked
  private record Verdicts(
      PropertyVerdicts<Object, Object> verdicts,
      List<String> temporal,
      Referee referee,
      List<String> unused)
      implements CommandResult {
    @Override
    public Judgement judgement() {
      // A violation that TLC rejects may have stopped the search, and then no limit is to blame.
      return referee.doubt().isPresent()
          ? verdicts.result().judgement().with(referee.doubt().stream().toList())
          : verdicts.judgement();
    }

    @Override
    public String text(Paper paper, Detail detail) {
      return verdicts.violations(paper) + summary(paper, detail);
    }

    @Override
    public String summary(Paper paper, Detail detail) {
      return referee.lines().stream().map(it -> it + "\n").collect(joining())
          + DeclaredActions.lineOfUnused(unused).map(it -> it + "\n").orElse("")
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
          .filter(it -> temporal.contains(it.path("name").asString()))
          .forEach(it -> ((ObjectNode) it).put("kind", "temporal"));
      json.put("livenessChecked", !temporal.isEmpty() && !json.has("notChecked"));
      json.setAll(referee.json());
      ResultJson.addIfAny(json, "unused", unused);
      return json;
    }
  }
}
