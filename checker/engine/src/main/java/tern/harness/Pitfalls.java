package tern.harness;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.checker.engine.Bounded;
import tern.checker.engine.Link;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Text;
import tern.checker.engine.guard.Guard;

/// Finds the ways in which a [Check] can pass without testing what its author meant. Each method
/// returns the sentences for [Result#warnings].
final class Pitfalls {
  private Pitfalls() {}

  /// Warns of a faulty network that omits faults, of a method that Tern does not call, because the
  /// class lacks its interface, and of the properties that an overriding method drops.
  ///
  /// @param checked the properties that are checked, which may come from such a method
  /// @param isMissed whether a fairness condition or a bound would have made a difference
  static <S> List<String> ofDeclarations(
      NodeSystem<S, ?, ?, ?> system, List<Property<S>> checked, Predicate<Object> isMissed) {
    var own = unwrapped(system);
    var names = checked.stream().map(Property::name).toList();
    Predicate<Object> isLost =
        it -> it instanceof Property<?> one ? !names.contains(one.name()) : isMissed.test(it);
    var warnings = new ArrayList<String>();
    Stream.concat(
            Stream.of(own.getClass().getMethods()), Stream.of(own.getClass().getDeclaredMethods()))
        .distinct()
        .filter(it -> it.getParameterCount() == 0 && it.getReturnType() == List.class)
        .flatMap(it ->
            Stream.of(Promises.class, Bounded.class, Assumes.class)
                .filter(type -> !type.isInstance(own) && declares(type, it.getName()))
                .filter(unused -> result(it, own).stream().anyMatch(isLost))
                .limit(1)
                .map(type ->
                    "%s() is ignored, because %s does not implement %s"
                        .formatted(it.getName(), Guard.name(own), type.getSimpleName())))
        .sorted()
        .forEach(warnings::add);
    if (own instanceof ActorSystem<?> actors) {
      var kept = actors.properties().stream().map(Property::name).toList();
      ActorNodes.of(actors).actors.properties.stream()
          .filter(it -> isLost.test(it) && !kept.contains(it.name()))
          .forEach(
              it -> warnings.add(it.name() + " is ignored, because properties() is overridden"));
    }
    if (system instanceof Unreliable<?, ?, ?, ?> it) {
      it.warning().ifPresent(warnings::add);
    }
    return warnings;
  }

  /// Calls a method that returns a list. If that of `fairness()` is empty, it means no fairness.
  private static List<?> result(Method method, Object owner) {
    try {
      method.setAccessible(true);
      var list = (List<?>) method.invoke(owner);
      return list.isEmpty() && method.getName().equals("fairness")
          ? List.of(Fairness.none())
          : list;
    } catch (ReflectiveOperationException | RuntimeException ignored) {
      return List.of();
    }
  }

  private static NodeSystem<?, ?, ?, ?> unwrapped(NodeSystem<?, ?, ?, ?> system) {
    return system instanceof Unreliable<?, ?, ?, ?> it ? unwrapped(it.wrapped()) : system;
  }

  /// Whether a protocol has actors whose history must be linearizable.
  static boolean recordsHistory(NodeSystem<?, ?, ?, ?> system) {
    return unwrapped(system) instanceof ActorSystem<?> it
        && !ActorNodes.of(it).actors.models.isEmpty();
  }

  private static boolean declares(Class<?> type, String method) {
    return Stream.of(type.getDeclaredMethods()).anyMatch(it -> it.getName().equals(method));
  }

  /// Warns of a goal that counts as true in every state in which its test does not apply.
  static List<String> ofQuestion(Question<?, ?> question) {
    var scope = question.scope();
    return question.kind() != Question.Kind.REACH
            || scope instanceof Question.OfState
            || scope instanceof Question.OfNode
            || scope instanceof Question.OfNodes
        ? List.of()
        : List.of(
            "%s counts as reached wherever %s does not apply its test; use OfState, OfNode or OfNodes"
                .formatted(question.name(), scope.getClass().getSimpleName()));
  }

  /// Warns if actors record a history, but never complete an operation. The deepest states come
  /// first, as they are the likeliest to have a result.
  static List<String> ofHistory(NodeSystem<?, ?, ?, ?> system, StateGraph<?, ?> graph) {
    boolean none = recordsHistory(system) && graph.complete() && !graph.isExcerpt();
    for (int state = graph.size() - 1; none && state >= 0; state--) {
      none = graph.state(state) instanceof World<?> world && world.lacksResults();
    }
    return none ? List.of(History.NO_RESULT) : List.of();
  }

  /// Warns of the nearest state that is no deadlock only because it allows a fault, or a step that
  /// changes nothing. In a [StateMachine], such a step is the usual way to mark a proper end.
  static <S, E> List<String> hiddenDeadlock(
      NodeSystem<S, ?, ?, E> system, List<Property<S>> properties, StateGraph<S, E> graph) {
    var wanted = properties.stream().filter(it -> it.kind() == Property.Kind.NO_DEADLOCK).toList();
    if (wanted.isEmpty() || !canHideDeadlock(system) || !holds(wanted.getFirst(), graph)) {
      return List.of();
    }
    var property = wanted.getFirst();
    var cursor = graph.cursor();
    for (int number = 0; number < graph.size(); number++) {
      int state = number;
      var idle = new ArrayList<E>();
      var progresses = new boolean[1];
      cursor.go(state);
      cursor.forEachStep((event, owed, next) -> {
        if (next == state || isFault(cursor.event(event))) {
          idle.add(cursor.event(event));
        } else {
          progresses[0] = true;
        }
      });
      if (!progresses[0] && !idle.isEmpty() && !isFinal(property, cursor.state())) {
        return List.of(
            "%s holds only because a fault or a step without effect counts as a step: after %s, the system is stuck but for \"%s\""
                .formatted(
                    property.name(),
                    Text.count(graph.path(state).length(), "step"),
                    ValueFormat.text(idle.getFirst())));
      }
    }
    return List.of();
  }

  private static <S> boolean isFinal(Property<S> noDeadlock, S state) {
    try {
      return noDeadlock.test().test(state);
    } catch (RuntimeException e) {
      return false; // the test was written for states without steps
    }
  }

  private static boolean canHideDeadlock(NodeSystem<?, ?, ?, ?> system) {
    return !system.purse().isEmpty()
        || system.links().stream().anyMatch(it -> it.kind() == Link.Kind.SET);
  }

  private static boolean holds(Property<?> property, StateGraph<?, ?> graph) {
    return graph.complete()
        && !graph.isExcerpt()
        && graph.verdicts().stream()
            .anyMatch(it -> it.name().equals(property.name()) && it.holds());
  }

  /// Whether an event is a crash, or a fault of the network.
  static boolean isFault(Object event) {
    return event instanceof Unreliable.OfProtocol<?> own
        ? isFault(own.event())
        : event instanceof ActorEvent.Crash
            || event instanceof ActorEvent.Lose
            || event instanceof ActorEvent.Duplicate
            || event instanceof Unreliable.OfNetwork;
  }
}
