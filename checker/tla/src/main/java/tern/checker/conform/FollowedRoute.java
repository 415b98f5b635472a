package tern.checker.conform;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tern.checker.conform.JavaGraph.Edge;
import tern.checker.conform.SameGraph.Replayed;
import tern.checker.engine.Step;
import tern.checker.value.Value;
import tern.engine.text.Plain;
import tern.support.UserError;

/// The route of a stored trace through a [ComparedGraph], and the properties that it violates.
final class FollowedRoute<S, E> {
  final Route<E> route;
  private final ComparedGraph<S, E> graph;
  private final String file;

  /// The properties that a step of the trace violates.
  private final Set<String> violatedBySteps = new HashSet<>();

  /// Whether the last step has led to a state that a constraint cuts off.
  private boolean isOutside;

  /// Begins in the initial state with the number `start`.
  ///
  /// @throws AssertionError if the two sides differ there
  FollowedRoute(ComparedGraph<S, E> graph, int start, String file) {
    this.graph = graph;
    this.file = file;
    this.route = new Route<>(start, new ArrayList<>());
    requireAgreement();
  }

  /// Throws a [UserError] unless a further step can be compared.
  void requireWithinConstraints() {
    if (isOutside) {
      throw new UserError(
          file
              + " goes beyond a constraint of the spec: use the constants of the run that wrote it");
    }
  }

  /// Takes a step that both sides allow, or that a constraint cuts off.
  ///
  /// @throws AssertionError if the two sides differ in the next state
  void follow(Value next) {
    var state = graph.value(route.end());
    if (!isOutside && !next.equals(state)) {
      follow(
          next,
          graph.at(route.end()).edges().stream()
              .filter(it -> it.step().state().equals(next))
              .findFirst());
    }
  }

  private void follow(Value next, Optional<Edge<E>> edge) {
    isOutside = edge.isEmpty();
    violatedBySteps.addAll(graph.violatedBy(graph.value(route.end()), next, edge.isPresent()));
    edge.ifPresent(it -> violatedBySteps.addAll(graph.ownViolatedBy(route.end(), it)));
    edge.ifPresent(route.edges()::add);
    requireAgreement();
  }

  /// Like [#follow(Value)], for a step of the protocol.
  void follow(Step<S, E> step) {
    requireWithinConstraints();
    var states = graph.side.search.graph();
    var targets = new ArrayList<Integer>();
    states.forEachStep(route.end(), (_, target) -> targets.add(target));
    int target =
        targets.stream()
            .filter(it -> states.state(it).equals(step.next()))
            .findFirst()
            .orElseThrow();
    if (target != route.end()) {
      var edges = graph.at(route.end()).edges().stream().filter(it -> it.target() == target);
      follow(
          graph.value(target),
          edges.max(Comparator.comparing(it -> it.event().equals(step.event()))));
    }
  }

  private void requireAgreement() {
    var failure = graph.at(route.end()).failure();
    if (failure instanceof ReplayFailure.Differs || failure instanceof ReplayFailure.Throws) {
      var origin = "These are the first steps of " + file + ".";
      throw new ReplayReport<>(graph).ofRoute(route, origin);
    }
  }

  /// Returns the result of the replay.
  ///
  /// @param ending the reason why the trace was not followed to its end, or an empty string
  Replayed result(String ending) {
    var violated = new TreeSet<>(violatedBySteps);
    graph.violated().forEach(violated::add);
    if (!isOutside
        && graph.at(route.end()).failure() instanceof ReplayFailure.Violates<S, E> it
        && it.properties().isEmpty()) {
      violated.add("NoDeadlock");
    }
    return new Replayed(
        graph.size(), graph.neverEnabled(), List.copyOf(violated), Plain.of(ending));
  }
}
