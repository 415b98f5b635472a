package tern.harness;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.StateGraph.Caught;
import tern.checker.engine.Step;
import tern.checker.engine.Text;
import tern.checker.engine.Thrown;
import tern.checker.engine.liveness.Lasso;
import tern.checker.engine.usercode.HangException;
import tern.checker.engine.usercode.OptionalWork;
import tern.checker.engine.usercode.Watchdog;

/// Builds the [Result] of a [Check] from an explored graph: it finds out which properties are
/// violated or undecided, and draws the counterexamples.
final class ResultBuilder<S, E> {
  private final NodeSystem<S, ?, ?, E> system;
  private final @Nullable SymmetryReduction<S, E> reduction;
  private final StateGraph<S, E> graph;
  private final Paper paper;
  private final List<Violation<S, E>> violations = new ArrayList<>();
  private final List<String> undecided = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /// For each violation, a function that saves any trace with the truth of the given properties.
  private final List<Function<List<Property<S>>, String>> traces = new ArrayList<>();

  private final List<Thrown> exceptions = new ArrayList<>();

  /// The result of testing a symmetry on a sample of states.
  ///
  /// @param states the size of the sample, which is 0 if no test was completed
  /// @param hang the error for a call that has not returned during the test
  private record SymmetryTest(int states, Optional<HangException> hang) {
    static final SymmetryTest NONE = new SymmetryTest(0, Optional.empty());
  }

  /// The sources of the warnings that the graph does not give.
  ///
  /// @param ofDeclarations the warnings about the protocol's declarations
  /// @param ofPurity the warnings about changes to the protocol's fields
  record OtherWarnings(Supplier<List<String>> ofDeclarations, Supplier<List<String>> ofPurity) {}

  /// The names of the properties that a reduction leaves undecided, and a clause that says why.
  record Omitted(List<String> names, String reason) {}

  /// Creates a builder for the result of the search that found `graph`.
  ///
  /// @param reduction the reduction of `system` whose graph this is, or null if it is that of
  ///   `system`
  ResultBuilder(
      NodeSystem<S, ?, ?, E> system,
      @Nullable SymmetryReduction<S, E> reduction,
      StateGraph<S, E> graph,
      Paper paper) {
    this.reduction = reduction;
    this.system = system;
    this.graph = graph;
    this.paper = paper;
  }

  /// Returns the result for `checked`, and for the further questions of the graph. Call this once.
  Result<S, E> build(
      List<Property<S>> checked,
      Omitted omitted,
      FairSteps<E> fair,
      Watchdog watchdog,
      OtherWarnings others) {
    var sample = reduction == null ? SymmetryTest.NONE : testSymmetry(reduction, watchdog);
    var liveness = new LivenessResults<>(checked, fair, graph, watchdog);
    warnings.addAll(liveness.warnings());
    addVerdicts(checked, liveness);
    int verdictCount = PropertyLists.liveness(checked).size() + graph.questions().size();
    boolean reliesOnSample =
        sample.states > 0 && graph.complete() && violations.size() < verdictCount;
    if (reliesOnSample && !graph.provesSymmetry()) {
      warnings.add(
          "the symmetry was tested on a sample, not proved; also check a small instance without it");
    }
    reportInterruption(liveness, sample);
    if (graph.complete()) {
      probe(() -> VacuousPasses.ofHistory(system, graph));
      probe(() -> VacuousPasses.ofHiddenDeadlock(system, checked, graph));
    }
    addOmitted(omitted);
    warnings.addAll(others.ofDeclarations().get());
    graph.mergeWarning(liveness.fairness().isPresent()).ifPresent(warnings::add);
    probe(others.ofPurity());
    boolean passes = violations.isEmpty() && graph.complete();
    if (passes && graph.transitions() == 0) {
      warnings.add("the search took no step, so only the start was checked");
    }
    IntFunction<String> save = index -> traces.get(index).apply(checked);
    return new Result<>(
        graph,
        verdictCount,
        violations,
        undecided,
        liveness.fairness().orElse(""),
        warnings,
        sample.states,
        passes ? neverHappened() : List.of(),
        save);
  }

  /// Adds the warnings of a probe, which may read every state of the graph.
  private void probe(Supplier<List<String>> probe) {
    var more = Duration.of(graph.size(), ChronoUnit.MICROS);
    OptionalWork.attempt(more, probe).ifPresent(warnings::addAll);
  }

  private List<String> neverHappened() {
    var taken = new HashSet<>(graph.actionCounts().keySet());
    graph.staleReport().ifPresent(it -> taken.addAll(it.idleActions()));
    return DeclaredActions.compare(system, taken).missing();
  }

  /// Adds the fatal failures, the exceptions, and then the verdict of each property and question.
  private void addVerdicts(List<Property<S>> properties, LivenessResults<S, E> liveness) {
    graph.failures().forEach(this::addFailure);
    graph.caught().forEach(this::addException);
    liveness.caught().forEach(this::addException);
    // The graph's questions begin with those of the properties that are not about liveness.
    int question = 0;
    for (var property : properties) {
      if (property.kind().isLiveness()) {
        addLiveness(property, liveness);
      } else {
        addQuestion(question++);
      }
    }
    while (question < graph.questions().size()) {
      addQuestion(question++);
    }
  }

  /// Reports a hang or a time limit: as a warning if there is a violation, or else by throwing.
  private void reportInterruption(LivenessResults<S, E> liveness, SymmetryTest sample) {
    var stop = liveness.interruption().or(graph::hang).or(sample::hang);
    if (stop.isPresent() && violations.isEmpty()) {
      throw stop.get();
    }
    stop.map(Throwable::getMessage).ifPresent(warnings::add);
  }

  private void addOmitted(Omitted omitted) {
    undecided.addAll(omitted.names);
    if (!omitted.names.isEmpty()) {
      warnings.add(omitted.reason + ": " + String.join(", ", omitted.names));
    }
  }

  private SymmetryTest testSymmetry(SymmetryReduction<S, E> reduction, Watchdog watchdog) {
    try {
      return new SymmetryTest(watchdog.call(() -> reduction.testSymmetry(graph)), Optional.empty());
    } catch (HangException e) {
      return new SymmetryTest(0, Optional.of(e));
    }
  }

  /// Adds the violation for a fatal failure, whose name is also its description.
  private void addFailure(String name, int state) {
    addFinite(name, name, unreduced(name).orElseGet(() -> real(graph.path(state))));
  }

  /// Adds the violation for an exception. Its name includes the place in the code only if an
  /// earlier violation has the plain name, as in [Fuzz].
  private void addException(Caught caught) {
    var thrown = caught.thrown();
    var path = unreduced(thrown.key()).orElseGet(() -> real(graph.path(caught.state())));
    var who = thrown.isOfProtocol() ? "the protocol" : thrown.property();
    boolean taken = violations.stream().anyMatch(it -> it.property().equals(thrown.name()));
    exceptions.add(thrown);
    addFinite(
        taken ? thrown.key() : thrown.name(),
        "%s throws after %s: %s"
            .formatted(who, Text.count(path.length(), "step"), thrown.description()),
        path);
  }

  private void addQuestion(int question) {
    var verdict = graph.verdicts().get(question);
    var name = verdict.name();
    warnings.addAll(VacuousPasses.ofQuestion(graph.questions().get(question)));
    if (verdict.witness().isEmpty() && !isExhaustive(name)) {
      undecided.add(name);
    } else if (!verdict.holds() && verdict.kind() == Question.Kind.REACH) {
      addUnreachable(name);
    } else if (!verdict.holds()) {
      addCounterexample(name, question);
    }
  }

  private void addUnreachable(String name) {
    var scope = graph.outside() == 0 ? "complete" : "within the bound";
    long states = graph.extent().size() - graph.extent().outside();
    var line = markedLine(Text.format("%s is not reachable: %,d states, %s", name, states, scope));
    var emptyPath = real(new Path<>(graph.state(StateGraph.INITIAL), List.of()));
    traces.add(unused -> "");
    violations.add(new Violation<>(name, line, emptyPath, List.of(), line + "\n"));
  }

  private void addCounterexample(String name, int question) {
    var unreduced = unreduced(name);
    var path = unreduced.or(() -> graph.witness(question)).orElseThrow();
    var description = name + " does not hold after " + Text.count(path.length(), "step");
    var scope = graph.questions().get(question).scope();
    if (unreduced.isPresent()) {
      addFinite(name, description, path);
    } else if (reduction != null && scope instanceof Question.OfStatePair<S, ?>(var allows)) {
      addFinite(name, description, reduction.realPathToForbiddenStep(path, allows));
    } else if (scope instanceof Question.AtEnd) {
      addFinite(name, description + ": no step is enabled", real(path));
    } else {
      addFinite(name, description, real(path));
    }
  }

  private void addLiveness(Property<S> property, LivenessResults<S, E> liveness) {
    var name = property.name();
    var lasso = liveness.lasso(name);
    if (lasso.isPresent()) {
      addLasso(property, lasso.get());
    } else if (!isExhaustive(name)
        || liveness.isFalseAtFailure(name)
        || liveness.interruption().isPresent()) {
      undecided.add(name);
    }
  }

  /// Whether a property was evaluated in every reachable state. A step that throws leaves its
  /// successors unknown.
  private boolean isExhaustive(String property) {
    return graph.complete()
        && exceptions.stream().noneMatch(it -> it.isOfProtocol() || it.property().equals(property));
  }

  private void addLasso(Property<S> property, Lasso<S, E> lasso) {
    var cycle = lasso.cycle();
    var where = cycle.isEmpty() ? "at the end" : "in a loop of " + Text.count(cycle.size(), "step");
    var when = lasso.since() == 0 ? "in the initial state" : "after step " + lasso.since();
    var why =
        switch (property.kind()) {
          case LEADS_TO ->
              "its premise is true %s, but %s its goal stays false forever".formatted(when, where);
          case INEVITABLY ->
              "it is false from the start, and %s it stays false forever".formatted(where);
          case EVENTUALLY_ALWAYS ->
              where
                  + (cycle.isEmpty() ? " it stays false forever" : " it is false again and again");
          default -> where + " it stays false forever";
        };
    var name = property.name();
    addViolation(
        name, name + " does not hold: " + why, lasso.stem(), cycle, TraceEnd.forever(cycle.size()));
  }

  private void addFinite(String name, String description, Path<S, E> path) {
    addViolation(name, description, path, List.of(), new TraceEnd.Finite());
  }

  private void addViolation(
      String name, String description, Path<S, E> path, List<Step<S, E>> cycle, TraceEnd end) {
    var whole = path.then(cycle);
    var diagram = Walk.along(system, whole).upToException(description).diagram(end, paper);
    var line = markedLine(description);
    traces.add(shown -> TraceFiles.save(system, shown, whole, end, List.of(line)));
    violations.add(new Violation<>(name, line, path, cycle, diagram + line + "\n"));
  }

  /// Returns a violation's path with all messages, if the search has left out the stale ones.
  private Optional<Path<S, E>> unreduced(String violation) {
    return graph.staleReport().map(it -> it.path(violation));
  }

  /// Returns a path of the graph as a path of the protocol's real steps.
  private Path<S, E> real(Path<S, E> path) {
    return reduction == null ? path : reduction.realPath(path);
  }

  private static String markedLine(String description) {
    return "✗ " + Plain.of(description);
  }
}
