package tern.engine.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.explore.StateGraph;
import tern.engine.explore.StateGraph.Caught;
import tern.engine.liveness.Lasso;
import tern.engine.page.TraceFiles;
import tern.engine.reduce.SymmetryReduction;
import tern.engine.report.Paper;
import tern.engine.report.TraceEnd;
import tern.engine.system.Guard;
import tern.engine.system.Question;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.harness.Property;
import tern.harness.Violation;
import tern.harness.Walk;

/// Describes the violations in the graph of a `Check`, each with a path of the protocol's real
/// steps.
final class Counterexamples<S, E> {
  private final CheckPlan<S, E> plan;
  private final StateGraph<S, E> graph;

  /// The reduction whose graph this is, or null if it is that of the protocol.
  final @Nullable SymmetryReduction<S, E> reduction;

  Counterexamples(CheckPlan<S, E> plan, StateGraph<S, E> graph) {
    this.plan = plan;
    this.graph = graph;
    this.reduction = plan.symmetric() ? plan.reduction() : null;
  }

  /// Returns the violation that a running search has reported under this name, if it has a verdict.
  Optional<Violation<S, E>> named(String name) {
    for (int i = 0; i < graph.questions().size(); i++) {
      var question = graph.questions().get(i);
      if (question.name().equals(name) && graph.verdicts().get(i).witness().isPresent()) {
        return plan.hasVerdict().test(question) ? Optional.of(ofQuestion(i)) : Optional.empty();
      }
    }
    return Optional.ofNullable(errors(graph.caught()).get(name)).map(Supplier::get);
  }

  /// Returns the violations for the graph's fatal failures, and then for the given exceptions.
  List<Violation<S, E>> ofErrors(List<Caught> exceptions) {
    return errors(exceptions).values().stream().map(Supplier::get).toList();
  }

  /// Lists the [#ofErrors] by their names. An exception's name includes the place in the code only
  /// if an earlier violation has the plain name, as in `Fuzz`.
  private Map<String, Supplier<Violation<S, E>>> errors(List<Caught> exceptions) {
    var errors = new LinkedHashMap<String, Supplier<Violation<S, E>>>();
    graph
        .failures()
        .forEach((name, state) -> errors.put(name, () -> finite(name, name, pathTo(name, state))));
    for (var it : exceptions) {
      var name = errors.containsKey(it.thrown().name()) ? it.thrown().key() : it.thrown().name();
      errors.putIfAbsent(name, () -> ofException(name, it));
    }
    return errors;
  }

  private Violation<S, E> ofException(String name, Caught caught) {
    var thrown = caught.thrown();
    var path = pathTo(thrown.key(), caught.state());
    var who = thrown.isOfProtocol() ? "the protocol" : thrown.property();
    var steps = Text.count(path.length(), "step");
    return finite(name, "%s throws after %s: %s".formatted(who, steps, thrown.description()), path);
  }

  /// Returns the violation of a goal that no state satisfies.
  Violation<S, E> ofUnreachable(String name) {
    var scope = graph.outside() == 0 ? "complete" : "within the bound";
    long states = graph.extent().size() - graph.extent().outside();
    var line = markedLine(Text.format("%s is not reachable: %,d states, %s", name, states, scope));
    var emptyPath = real(new Path<>(graph.state(StateGraph.INITIAL), List.of()));
    return new Violation<>(name, line, emptyPath, List.of(), _ -> line + "\n");
  }

  /// Returns the violation of the graph's question with this index, which must have a witness.
  Violation<S, E> ofQuestion(int index) {
    var question = graph.questions().get(index);
    var name = question.name();
    var unreduced = unreduced(name);
    var path = unreduced.or(() -> graph.witness(index)).orElseThrow();
    var description = name + " does not hold after " + Text.count(path.length(), "step");
    if (unreduced.isPresent()) {
      return finite(name, description, path);
    } else if (reduction != null
        && question.scope() instanceof Question.OfStatePair<S, ?>(var allows)) {
      return finite(name, description, reduction.realPathToForbiddenStep(path, allows));
    } else if (question.scope() instanceof Question.AtEnd) {
      var real = real(path);
      return finite(
          name, description + ": " + Walk.along(plan.system(), real).deadEndReason(), real);
    }
    return finite(name, description, real(path));
  }

  Violation<S, E> ofLasso(Property<S> property, Lasso<S, E> lasso) {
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
    var run = graph.real(lasso.stem().then(cycle));
    int start = lasso.stem().length();
    var stem = new Path<>(run.initial(), run.steps().subList(0, start));
    var loop = run.steps().subList(start, run.length());
    return violation(
        name, name + " does not hold: " + why, stem, loop, TraceEnd.forever(loop.size()));
  }

  private Violation<S, E> finite(String name, String description, Path<S, E> path) {
    return violation(name, description, path, List.of(), new TraceEnd.Finite());
  }

  private Violation<S, E> violation(
      String name, String description, Path<S, E> path, List<Step<S, E>> cycle, TraceEnd end) {
    var system = plan.system();
    var shown = plan.decidable();
    var whole = path.then(cycle);
    var line = markedLine(description);
    // A user's code takes the steps now, so that a run fails if it cannot repeat them.
    var taken = Guard.runsUserCode(system) ? Walk.along(system, whole) : null;
    Function<Paper, String> text =
        paper -> {
          var walk = taken == null ? Walk.along(system, whole) : taken;
          return walk.upToException(description).diagram(end, paper) + line + "\n";
        };
    Supplier<String> save = () -> TraceFiles.save(system, shown, whole, end, List.of(line));
    return new Violation<>(name, line, path, cycle, text, save);
  }

  private Path<S, E> pathTo(String violation, int state) {
    return unreduced(violation).orElseGet(() -> real(graph.path(state)));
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
