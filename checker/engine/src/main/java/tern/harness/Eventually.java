package tern.harness;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tern.checker.engine.Guard;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.StateGraph;
import tern.checker.engine.StateGraph.Caught;
import tern.checker.engine.Thrown;
import tern.checker.engine.liveness.Demands;
import tern.checker.engine.liveness.Ends;
import tern.checker.engine.liveness.Lasso;
import tern.checker.engine.liveness.Liveness;
import tern.checker.engine.liveness.Task;

/// The results of a protocol's `eventually` properties on its state graph. There are none if the
/// graph is incomplete.
final class Eventually<S, E> {
  private final NodeSystem<S, ?, ?, E> system;
  private final StateGraph<S, E> graph;
  private final List<Property<S>> wanted;
  private final Set<Property<S>> throwing = new LinkedHashSet<>();
  private final List<Ends<S, E>> ends;

  /// Checks those of `properties` that are of the kind `EVENTUALLY`.
  Eventually(NodeSystem<S, ?, ?, E> system, List<Property<S>> properties, StateGraph<S, E> graph) {
    this.system = system;
    this.graph = graph;
    this.wanted = properties.stream().filter(it -> it.kind() == Property.Kind.EVENTUALLY).toList();
    this.ends = wanted.isEmpty() || !graph.complete() ? List.of() : check();
  }

  private List<Ends<S, E>> check() {
    var names = wanted.stream().map(Property::name).toList();
    var demands = new Demands<S, E>(names, this::tasks, Guard.of(system)::action);
    return Liveness.check(graph, demands, unused -> true).orElseThrow().ends();
  }

  private List<Task> tasks(S state) {
    var tasks = new ArrayList<Task>();
    for (var property : wanted) {
      try {
        if (!Guard.test(property.name(), property.test(), state)) {
          tasks.add(new Task(property.name(), property.name()));
        }
      } catch (Throwable e) {
        if (!Thrown.isViolation(e)) {
          throw e;
        }
        throwing.add(property);
      }
    }
    return tasks;
  }

  /// Returns the fairness that was assumed, or an empty string if nothing was checked.
  String fairness() {
    if (ends.isEmpty()) {
      return "";
    }
    return system instanceof StateMachine
        ? "weak fairness of each action as a whole, not of each of its parameter values"
        : "weak fairness of each action as a whole, and none for moves that are not owed";
  }

  /// Whether a property is false in a state with a fatal failure, where every behaviour ends.
  boolean isFalseAtFailure(String property) {
    return ends.stream().anyMatch(it -> it.property().equals(property) && it.failed() > 0);
  }

  Optional<Lasso<S, E>> lasso(String property) {
    return ends.stream()
        .filter(it -> it.property().equals(property))
        .flatMap(it -> it.lasso().stream())
        .findFirst();
  }

  /// Returns, for each property that has thrown, its exception in the nearest state.
  List<Caught> caught() {
    return wanted.stream().filter(throwing::contains).map(this::nearest).toList();
  }

  private Caught nearest(Property<S> property) {
    for (int number = 0; number < graph.size(); number++) {
      var state = graph.state(number);
      try {
        var unused = Guard.test(property.name(), property.test(), state);
      } catch (Throwable e) {
        if (!Thrown.isViolation(e)) {
          throw e;
        }
        return new Caught(Thrown.of(property.name(), e), number);
      }
    }
    throw new InvalidProtocolException(
        "the property " + property.name() + " throws on one call but not on the next",
        "keep it pure");
  }
}
