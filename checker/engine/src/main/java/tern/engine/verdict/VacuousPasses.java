package tern.engine.verdict;

import java.util.ArrayList;
import java.util.List;
import tern.checker.engine.Link;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.ActorNodes;
import tern.engine.actors.ActorWorld;
import tern.engine.actors.DeadEnds;
import tern.engine.explore.StateGraph;
import tern.engine.history.HistoryWatch;
import tern.engine.report.ValueFormat;
import tern.engine.text.Doubt;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.usercode.Watchdog;
import tern.harness.ActorSystem;
import tern.harness.Property;
import tern.harness.Unreliable;

/// Finds the ways in which a search can pass without testing what its author meant, and returns
/// sentences for `Result.warnings`. See also [IgnoredDeclarations].
public final class VacuousPasses {
  private VacuousPasses() {}

  /// Whether a protocol has actors whose history must be linearizable.
  public static boolean recordsHistory(NodeSystem<?, ?, ?, ?> system) {
    return Unreliable.unwrapped(system) instanceof ActorSystem<?> it
        && ActorNodes.of(it).actors().histories().recordsOperations();
  }

  /// Returns a doubt if the searches so far have had fewer faults of the network than were asked
  /// for.
  public static List<Warning> ofNetwork(NodeSystem<?, ?, ?, ?> system) {
    return system instanceof Unreliable<?, ?, ?, ?> it
        ? it.warning().map(text -> Warning.doubt(Doubt.REORDERING, text)).stream().toList()
        : List.of();
  }

  /// Warns if actors record a history, but never complete an operation. The deepest states come
  /// first, as they are the likeliest to have a result.
  public static List<String> ofHistory(NodeSystem<?, ?, ?, ?> system, StateGraph<?, ?> graph) {
    if (!recordsHistory(system) || !hasEveryState(graph)) {
      return List.of();
    }
    for (int state = graph.size() - 1; state >= 0; state--) {
      Watchdog.atStart();
      if (!(graph.state(state) instanceof ActorWorld<?> world && world.lacksResults())) {
        return List.of();
      }
    }
    return List.of(HistoryWatch.NO_RESULT);
  }

  private static boolean hasEveryState(StateGraph<?, ?> graph) {
    return graph.complete() && !graph.isExcerpt();
  }

  /// Warns of the nearest state that is no deadlock only because it allows a step that changes
  /// nothing. In a `StateMachine`, such a step is the usual way to mark a proper end. Among actors,
  /// it prevents no deadlock.
  public static <S, E> List<String> ofHiddenDeadlock(
      NodeSystem<S, ?, ?, E> system, List<Property<S>> properties, StateGraph<S, E> graph) {
    var wanted = properties.stream().filter(it -> it.kind() == Property.Kind.NO_DEADLOCK).toList();
    if (wanted.isEmpty() || !canHideDeadlock(system) || !holds(wanted.getFirst(), graph)) {
      return List.of();
    }
    var property = wanted.getFirst();
    var cursor = graph.cursor();
    for (int number = 0; number < graph.size(); number++) {
      Watchdog.atStart();
      int state = number;
      var idle = new ArrayList<E>();
      var progressing = new ArrayList<E>();
      cursor.go(state);
      cursor.forEachStep((id, fair, next) -> {
        var event = cursor.event(id);
        if (!DeadEnds.isIdle(event, () -> next == state)) {
          (next == state ? idle : progressing).add(event);
        }
      });
      if (progressing.isEmpty() && !idle.isEmpty() && !isFinal(property, cursor.state())) {
        return List.of(
            "%s holds only because a step without effect counts as a step: after %s, the system is stuck but for \"%s\""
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
    return !(Unreliable.unwrapped(system) instanceof ActorSystem)
        && (!system.purse().isEmpty()
            || system.links().stream().anyMatch(it -> it.kind() == Link.Kind.SET));
  }

  private static boolean holds(Property<?> property, StateGraph<?, ?> graph) {
    return hasEveryState(graph)
        && graph.verdicts().stream()
            .anyMatch(it -> it.name().equals(property.name()) && it.holds());
  }
}
