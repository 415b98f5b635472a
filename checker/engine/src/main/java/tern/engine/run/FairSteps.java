package tern.engine.run;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.actors.DeadEnds;
import tern.engine.declare.DeclaredFairness;
import tern.engine.declare.ObservedStep;
import tern.engine.explore.StateGraph;
import tern.engine.liveness.Lasso;
import tern.engine.liveness.LivenessProblem;
import tern.engine.liveness.LivenessProblem.Condition;
import tern.engine.report.ValueFormat;
import tern.engine.system.Guard;
import tern.engine.system.Mistakes;
import tern.engine.system.Thrown;
import tern.engine.usercode.Watchdog;
import tern.harness.ActorSystem;
import tern.harness.Fairness;
import tern.harness.StateMachine;
import tern.harness.Unreliable;

/// Applies [Fairness] declarations to the steps of one liveness check, and notices the declarations
/// that match none.
final class FairSteps<E> implements LivenessProblem.Conditions<E> {
  private final boolean isStateMachine;
  private final NodeSystem<?, ?, ?, E> system;
  private final Fairness<?> byDefault;
  private final List<Fairness<?>> declared;
  private final Set<Fairness<?>> unmatched;
  private final Set<String> actions = new TreeSet<>();

  FairSteps(NodeSystem<?, ?, ?, E> protocol, List<Fairness<?>> fairness) {
    this.isStateMachine = protocol instanceof StateMachine;
    this.system = Guard.of(protocol);
    this.byDefault = defaultOf(protocol);
    this.declared =
        fairness.stream()
            .filter(it -> !it.equals(Fairness.none()))
            .<Fairness<?>>map(it -> it.equals(Fairness.byDefault()) ? byDefault : it)
            .distinct()
            .toList();
    this.unmatched = new LinkedHashSet<>(declared);
    unmatched.remove(byDefault);
  }

  private static Fairness<?> defaultOf(NodeSystem<?, ?, ?, ?> protocol) {
    return switch (protocol) {
      case ActorSystem<?> _ -> DeclaredFairness.OF_ACTORS;
      case Unreliable<?, ?, ?, ?> it -> defaultOf(it.wrapped());
      default -> Fairness.byDefault();
    };
  }

  @Override
  public List<Condition> of(E event, int node, boolean weaklyFair, Supplier<?> state) {
    Object own = event instanceof Unreliable.OfProtocol<?> wrapped ? wrapped.event() : event;
    boolean isFault = own instanceof Unreliable.OfNetwork;
    var step = new ObservedStep(own, system.action(event), node, weaklyFair, isFault, state);
    actions.add(step.action());
    var conditions = new ArrayList<Condition>();
    for (var fairness : declared) {
      Watchdog.at("unknown, in a fairness condition");
      try {
        var condition = fairness.condition(step);
        if (condition != null) {
          conditions.add(condition);
          unmatched.remove(fairness);
        }
      } catch (RuntimeException | AssertionError e) {
        throw Mistakes.withoutRemedy(
            "the %s throws for the event %s: %s"
                .formatted(fairness, ValueFormat.text(own), Thrown.ofProtocol(e).description()));
      }
    }
    Watchdog.inOwnCode();
    return conditions;
  }

  /// Returns a sentence for each declaration that has matched no step.
  List<String> warnings() {
    var known = actions.isEmpty() ? "" : "; the actions that do are " + String.join(", ", actions);
    return unmatched.stream()
        .map(it -> "the " + it + " matches no step that changes the state" + known)
        .toList();
  }

  /// Returns a sentence about a step that is enabled where a counterexample ends or repeats, but
  /// that it never takes because no fairness requires that. A step that reaches `goal` comes first,
  /// even if it is weakly fair. Faults are never suggested.
  <S> Optional<String> unfairStep(
      String property, Predicate<S> goal, Lasso<S, E> lasso, StateGraph<S, E> graph) {
    var cycle = lasso.cycle().stream().map(Step::event).toList();
    var unfair = new ArrayList<E>();
    var reaching = new ArrayList<E>();
    var cursor = graph.cursor();
    int state = graph.endOf(lasso.stem());
    int statesToVisit = Math.max(1, cycle.size()); // without a cycle, only the last state
    for (int i = 0; i < statesToVisit && reaching.isEmpty(); i++) {
      int from = state;
      cursor.go(from);
      cursor.forEachStep((id, weaklyFair, next) -> {
        var event = cursor.event(id);
        if (next == from || cycle.contains(event) || DeadEnds.isFault(event)) {
          return;
        }
        if (goal.test(graph.state(next))) {
          reaching.add(event);
        } else if (of(event, cursor.node(), weaklyFair, cursor::state).stream()
            .noneMatch(Condition::enables)) {
          unfair.add(event);
        }
      });
      state = cycle.isEmpty() ? from : graph.after(from, lasso.cycle().get(i));
    }
    return Stream.concat(reaching.stream(), unfair.stream())
        .findFirst()
        .map(event -> suggestion(property, event, lasso));
  }

  /// Suggests the fairness that excludes a counterexample: weak if it ends, strong if it loops.
  private String suggestion(String property, E event, Lasso<?, E> lasso) {
    boolean ends = lasso.cycle().isEmpty();
    return "in the counterexample to %s, \"%s\" is enabled but not %s; if it must happen, declare Fairness.%s(\"%s\").each()%s, in fairness() of Assumes or with fair(...)"
        .formatted(
            property,
            ValueFormat.text(event),
            ends ? "fair" : "strongly fair",
            ends ? "weak" : "strong",
            system.action(event),
            declared.equals(List.of(byDefault)) ? " and Fairness.byDefault()" : "");
  }

  /// Returns the whole assumption in words.
  @Override
  public String toString() {
    if (declared.isEmpty()) {
      return Fairness.none().toString();
    }
    if (declared.equals(List.of(Fairness.byDefault()))) {
      return Fairness.byDefault()
          + (isStateMachine
              ? ", not of each of its parameter values"
              : ", and none for moves that are not owed");
    }
    return declared.stream()
        .map(Fairness::toString)
        .collect(joining(", ", "", ", and no other fairness"));
  }
}
