package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
import tern.checker.engine.guard.HangException;
import tern.checker.engine.guard.Watchdog;
import tern.checker.engine.liveness.Lasso;
import tern.harness.page.PageTrace;

/// Builds the [Result] of a [Check] from an explored graph: it finds out which properties are
/// violated or undecided, and draws the counterexamples.
final class ResultBuilder<S, E> {
  private final NodeSystem<S, ?, ?, E> system;
  private final @Nullable SymmetryReduction<S, E> reduced;
  private final StateGraph<S, E> graph;
  private final Paper paper;
  private final List<Violation<S, E>> violations = new ArrayList<>();
  private final List<String> undecided = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /// For each counterexample, a function that saves it with the truth of the given properties.
  private final List<Function<List<Property<S>>, String>> traces = new ArrayList<>();

  private final List<Thrown> exceptions = new ArrayList<>();

  /// The error for a call that has not returned during the test of the symmetry.
  private @Nullable HangException hang;

  /// Creates a builder for the result of the search that found `graph`.
  ///
  /// @param reduced the reduction of `system` whose graph this is, or null if it is that of
  ///   `system`
  ResultBuilder(
      NodeSystem<S, ?, ?, E> system,
      @Nullable SymmetryReduction<S, E> reduced,
      StateGraph<S, E> graph,
      Paper paper) {
    this.reduced = reduced;
    this.system = system;
    this.graph = graph;
    this.paper = paper;
  }

  /// Returns the result for `properties`, and for the further questions of `graph`.
  Result<S, E> result(List<Property<S>> properties, FairSteps<E> fair, Watchdog watchdog) {
    int symmetrySample = reduced == null ? 0 : testSymmetry(reduced, watchdog);
    var eventually = new LivenessResults<>(properties, fair, graph, watchdog);
    warnings.addAll(eventually.warnings());
    graph.failures().forEach((name, state) -> violated(name, name, graph.path(state)));
    graph.caught().forEach(this::addException);
    eventually.caught().forEach(this::addException);
    int question = 0;
    for (var property : properties) {
      if (property.kind().isLiveness()) {
        addLiveness(property, eventually);
      } else {
        addQuestion(question++);
      }
    }
    int checked = properties.size() + graph.questions().size() - question;
    while (question < graph.questions().size()) {
      addQuestion(question++);
    }
    if (symmetrySample > 0
        && graph.complete()
        && violations.size() < checked
        && !graph.provesSymmetry()) {
      warnings.add(
          "the symmetry was tested on a sample, not proved; also check a small instance without it");
    }
    var stop = eventually.interruption().or(graph::hang).or(() -> Optional.ofNullable(hang));
    if (stop.isPresent() && violations.isEmpty()) {
      throw stop.get();
    }
    stop.map(Throwable::getMessage).ifPresent(warnings::add);
    warnings.addAll(Pitfalls.ofHistory(system, graph));
    warnings.addAll(Pitfalls.hiddenDeadlock(system, properties, graph));
    Supplier<String> save =
        () -> traces.stream().map(it -> it.apply(properties)).collect(joining());
    return new Result<>(
        graph,
        checked,
        new Traced<>(violations, save),
        undecided,
        eventually.fairness(),
        warnings,
        symmetrySample);
  }

  private int testSymmetry(SymmetryReduction<S, E> reduction, Watchdog watchdog) {
    try {
      return watchdog.call(() -> reduction.test(graph));
    } catch (HangException e) {
      hang = e;
      return 0;
    }
  }

  /// A list of violations that can save their traces. A component of [Result] for this purpose
  /// would break record patterns and equality.
  static final class Traced<V> extends AbstractList<V> {
    private final List<V> violations;
    final Supplier<String> save;

    Traced(List<V> violations, Supplier<String> save) {
      this.violations = List.copyOf(violations);
      this.save = save;
    }

    @Override
    public V get(int index) {
      return violations.get(index);
    }

    @Override
    public int size() {
      return violations.size();
    }
  }

  /// Adds the violation for an exception. Its name includes the place in the code only if an
  /// earlier violation has the plain name, as in [Fuzz].
  private void addException(Caught caught) {
    var thrown = caught.thrown();
    var path = graph.path(caught.state());
    var who = thrown.isOfProtocol() ? "the protocol" : thrown.property();
    boolean taken = violations.stream().anyMatch(it -> it.property().equals(thrown.name()));
    exceptions.add(thrown);
    violated(
        taken ? thrown.key() : thrown.name(),
        "%s throws after %s: %s"
            .formatted(who, Text.count(path.length(), "step"), thrown.description()),
        path);
  }

  private void addQuestion(int question) {
    var verdict = graph.verdicts().get(question);
    var name = verdict.name();
    warnings.addAll(Pitfalls.ofQuestion(graph.questions().get(question)));
    if (verdict.witness().isEmpty() && !isExhaustive(name)) {
      undecided.add(name);
    } else if (!verdict.holds() && verdict.kind() == Question.Kind.REACH) {
      var scope = graph.outside() == 0 ? "complete" : "within the bound";
      long states = graph.extent().size() - graph.extent().outside();
      var what = line(Text.format("%s is not reachable: %,d states, %s", name, states, scope));
      var nowhere = real(new Path<>(graph.state(StateGraph.INITIAL), List.of()));
      violations.add(new Violation<>(name, what, nowhere, List.of(), what + "\n"));
    } else if (!verdict.holds()) {
      var path = graph.witness(question).orElseThrow();
      var what = name + " does not hold after " + Text.count(path.length(), "step");
      var scope = graph.questions().get(question).scope();
      if (reduced != null && scope instanceof Question.OfStatePair<S, ?>(var allows)) {
        violated(name, what, reduced.real(path, allows), List.of(), new TraceEnd.Finite());
      } else {
        violated(
            name, what + (scope instanceof Question.AtEnd ? ": no step is enabled" : ""), path);
      }
    }
  }

  private void addLiveness(Property<S> property, LivenessResults<S, E> eventually) {
    var name = property.name();
    var lasso = eventually.lasso(name);
    if (lasso.isPresent()) {
      violated(property, lasso.get());
    } else if (!isExhaustive(name)
        || eventually.isFalseAtFailure(name)
        || eventually.interruption().isPresent()) {
      undecided.add(name);
    }
  }

  /// Whether a property was evaluated in every reachable state. A step that throws leaves its
  /// successors unknown.
  private boolean isExhaustive(String property) {
    return graph.complete()
        && exceptions.stream().noneMatch(it -> it.isOfProtocol() || it.property().equals(property));
  }

  private void violated(Property<S> property, Lasso<S, E> lasso) {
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
    violated(
        name, name + " does not hold: " + why, lasso.stem(), cycle, TraceEnd.forever(cycle.size()));
  }

  private void violated(String name, String what, Path<S, E> path) {
    violated(name, what, real(path), List.of(), new TraceEnd.Finite());
  }

  private void violated(
      String name, String what, Path<S, E> path, List<Step<S, E>> cycle, TraceEnd end) {
    var whole = path.then(cycle);
    var diagram = Walk.along(system, whole).upToException(what).diagram(end, paper);
    traces.add(shown -> PageTrace.save(system, shown, whole, end, List.of(line(what))));
    violations.add(new Violation<>(name, line(what), path, cycle, diagram + line(what) + "\n"));
  }

  private Path<S, E> real(Path<S, E> path) {
    return reduced == null ? path : reduced.real(path);
  }

  private static String line(String what) {
    return "✗ " + Plain.of(what);
  }
}
