package tern.engine.run;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.StateGraph;
import tern.engine.explore.StateGraph.Caught;
import tern.engine.system.Question;
import tern.engine.text.Warning;
import tern.engine.usercode.HangException;
import tern.engine.usercode.OptionalWork;
import tern.engine.usercode.Watchdog;
import tern.engine.verdict.DeclaredActions;
import tern.engine.verdict.VacuousPasses;
import tern.harness.Property;
import tern.harness.Result;
import tern.harness.Violation;

/// Builds the [Result] of a `Check` from an explored graph: it finds out which properties are
/// violated or undecided, and then collects the doubts and notes.
final class ResultBuilder<S, E> {
  private final CheckPlan<S, E> plan;
  private final StateGraph<S, E> graph;
  private final Watchdog watchdog;
  private final List<Property<S>> checked;
  private final Counterexamples<S, E> counterexamples;
  private final List<Violation<S, E>> violations = new ArrayList<>();
  private final List<String> undecided = new ArrayList<>();
  private final List<Warning> warnings = new ArrayList<>();
  private final List<Caught> exceptions;

  /// The result of testing a symmetry on a sample of states.
  ///
  /// @param states the size of the sample, which is 0 if no test was completed
  /// @param hang the error for a call that has not returned during the test
  private record SymmetryTest(int states, Optional<HangException> hang) {
    static final SymmetryTest NONE = new SymmetryTest(0, Optional.empty());
  }

  /// Creates a builder for the graph of a plan's search space.
  ResultBuilder(CheckPlan<S, E> plan, StateGraph<S, E> graph, Watchdog watchdog) {
    this.plan = plan;
    this.graph = graph;
    this.watchdog = watchdog;
    this.checked = plan.decidable();
    this.counterexamples = new Counterexamples<>(plan, graph);
    this.exceptions = new ArrayList<>(graph.caught());
  }

  /// Returns the result. Call this once.
  ///
  /// @param failure the error that has ended the search, or null
  /// @param onViolation receives each violation before the optional work begins
  Result<S, E> build(Result.@Nullable Failure failure, Consumer<Violation<S, E>> onViolation) {
    var sample = testSymmetry();
    var liveness = new LivenessResults<>(checked, plan.fairSteps(), graph, watchdog);
    warnings.addAll(liveness.warnings());
    addVerdicts(liveness);
    violations.forEach(onViolation);
    int count =
        PropertyLists.liveness(checked).size()
            + (int) graph.questions().stream().filter(plan.hasVerdict()).count();
    if (graph.complete() && violations.size() < count) {
      addNoteOnSymmetry(sample);
    }
    reportInterruption(liveness, sample);
    if (violations.isEmpty() && failure == null) {
      watchdog.run(plan.fields()::requireUnchanged);
    }
    boolean passes = violations.isEmpty() && graph.complete();
    addWarnings(passes);
    return new Result<>(
        graph,
        new Decisions<>(checked, unchecked(plan.properties()), count, violations, undecided),
        new ResultRemarks(
            liveness.fairness().orElse(""),
            warnings,
            plan.skips(),
            sample.states,
            passes ? neverHappened() : List.of()),
        new LimitAdviser<>(plan, graph),
        failure);
  }

  /// Notes how far a property that holds rests on a symmetry.
  private void addNoteOnSymmetry(SymmetryTest sample) {
    if (sample.states > 0 && !graph.provesSymmetry()) {
      warnings.add(
          Warning.note(
              "the symmetry was tested on a sample, not proved; also check a small instance without it"));
    } else if (graph.storesClasses()) {
      warnings.add(
          Warning.note(
              "the SYMMETRY or VIEW is assumed, not tested; also check a small instance without --symmetry"));
    }
  }

  private List<Property<S>> unchecked(List<Property<S>> properties) {
    return properties.stream().filter(it -> !checked.contains(it)).toList();
  }

  private void addWarnings(boolean passes) {
    var system = plan.system();
    if (graph.complete()) {
      probe(() -> VacuousPasses.ofHistory(system, graph));
      probe(() -> VacuousPasses.ofHiddenDeadlock(system, checked, graph));
    }
    addOmitted();
    graph.equalValuesDoubt().filter(_ -> graph.complete()).ifPresent(warnings::add);
    warnings.addAll(VacuousPasses.ofNetwork(system));
    if (!violations.isEmpty()) {
      probe(() -> plan.fields().change().map(Throwable::getMessage).stream().toList());
    }
    if (passes && graph.transitions() == 0) {
      warnings.add(Warning.note("the search took no step, so only the start was checked"));
    }
  }

  /// Adds the notes of a probe, which may read every state of the graph.
  private void probe(Supplier<List<String>> probe) {
    var more = Duration.of(graph.size(), ChronoUnit.MICROS);
    OptionalWork.attempt(more, probe).map(Warning::notes).ifPresent(warnings::addAll);
  }

  private List<String> neverHappened() {
    var taken = new HashSet<>(graph.actionCounts().keySet());
    graph.staleReport().ifPresent(it -> taken.addAll(it.idleActions()));
    return DeclaredActions.compare(plan.system(), taken).missing();
  }

  /// Adds the fatal failures, the exceptions, and then the verdict of each property and question.
  private void addVerdicts(LivenessResults<S, E> liveness) {
    exceptions.addAll(liveness.caught());
    violations.addAll(counterexamples.ofErrors(exceptions));
    // The graph's questions begin with those of the properties that are not about liveness.
    int question = 0;
    for (var property : checked) {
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

  /// Reports a hang or a time limit: as a note if there is a violation, or else by throwing.
  private void reportInterruption(LivenessResults<S, E> liveness, SymmetryTest sample) {
    var stop = liveness.interruption().or(graph::hang).or(sample::hang);
    if (stop.isPresent() && violations.isEmpty()) {
      throw stop.get();
    }
    stop.map(Throwable::getMessage).map(Warning::note).ifPresent(warnings::add);
  }

  /// Adds the properties that a reduction leaves undecided.
  private void addOmitted() {
    var names = PropertyLists.names(unchecked(plan.asked()));
    undecided.addAll(names);
    if (!names.isEmpty()) {
      warnings.add(Warning.doubtAbout(names, plan.whyOmitted(String.join(", ", names))));
    }
  }

  private SymmetryTest testSymmetry() {
    var reduction = counterexamples.reduction;
    if (reduction == null) {
      return SymmetryTest.NONE;
    }
    try {
      return new SymmetryTest(watchdog.call(() -> reduction.testSymmetry(graph)), Optional.empty());
    } catch (HangException e) {
      return new SymmetryTest(0, Optional.of(e));
    }
  }

  private void addQuestion(int index) {
    var question = graph.questions().get(index);
    if (!plan.hasVerdict().test(question)) {
      return;
    }
    var verdict = graph.verdicts().get(index);
    if (verdict.witness().isEmpty() && !isExhaustive(verdict.name())) {
      undecided.add(verdict.name());
    } else if (!verdict.holds() && verdict.kind() == Question.Kind.REACH) {
      violations.add(counterexamples.ofUnreachable(verdict.name()));
    } else if (!verdict.holds()) {
      violations.add(counterexamples.ofQuestion(index));
    }
  }

  private void addLiveness(Property<S> property, LivenessResults<S, E> liveness) {
    var name = property.name();
    var lasso = liveness.lasso(name);
    if (lasso.isPresent()) {
      violations.add(counterexamples.ofLasso(property, lasso.get()));
    } else if (!isExhaustive(name)
        || liveness.isFalseAtFailure(name)
        || liveness.isOutOfBound(name)
        || liveness.interruption().isPresent()) {
      undecided.add(name);
    }
  }

  /// Whether a property was evaluated in every reachable state. A step that throws leaves its
  /// successors unknown.
  private boolean isExhaustive(String property) {
    return graph.complete()
        && exceptions.stream()
            .map(Caught::thrown)
            .noneMatch(it -> it.isOfProtocol() || it.property().equals(property));
  }
}
