package tern.engine.verdict;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.ActorNodes;
import tern.engine.reflect.TypeCases;
import tern.engine.text.Plain;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Unreliable;

/// Finds the actions that a protocol declares, so that a pass can name those that never happened.
public final class DeclaredActions {
  private static final int MAX_NAMES = 20;

  private DeclaredActions() {}

  /// A protocol whose types do not tell its actions, such as a TLA+ spec.
  public interface Source {
    Set<String> declaredActions();
  }

  /// Returns the line of a pass that names the things that never happened, unless there are none.
  public static Optional<String> line(List<String> missing) {
    return listing("Never happened", missing);
  }

  /// Returns the line of a pass that names the formulas which a spec does not use, if it has any.
  public static Optional<String> lineOfUnused(List<String> formulas) {
    return listing("Defined, but not used", formulas);
  }

  private static Optional<String> listing(String heading, List<String> names) {
    var shown = String.join(", ", names.stream().limit(MAX_NAMES).toList());
    var more = names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "";
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(Plain.of(heading + ": " + shown + more + "."));
  }

  /// Compares the actions of a protocol with those that a run has taken.
  public static Checklist compare(NodeSystem<?, ?, ?, ?> system, Set<String> taken) {
    return Checklist.of(of(system, taken), taken);
  }

  private static List<String> of(NodeSystem<?, ?, ?, ?> system, Set<String> taken) {
    return switch (system) {
      case Source it -> List.copyOf(it.declaredActions());
      case ActorSystem<?> it -> ofActors(it);
      case Unreliable<?, ?, ?, ?> it -> {
        var own = new HashSet<>(taken);
        it.faultActions().forEach(own::remove);
        yield Stream.concat(of(it.wrapped(), own).stream(), it.faultActions()).toList();
      }
      default -> {
        // A protocol may name its actions otherwise than after the types of its events.
        var events = TypeCases.ofLastArgument(system, NodeSystem.class).toList();
        yield events.containsAll(taken) ? events : List.of();
      }
    };
  }

  private static List<String> ofActors(ActorSystem<?> system) {
    var declared = ActorNodes.of(system).actors();
    var actions = new ArrayList<>(declared.budgets().faultActions());
    TypeCases.ofLastArgument(system, ActorSystem.class).forEach(it -> actions.add("Receive" + it));
    for (var address : declared.roster().addresses()) {
      var actor = declared.roster().behaviour(address);
      TypeCases.ofLastArgument(actor, Actor.class).forEach(it -> actions.add("Receive" + it));
      if (overrides(actor, "timeout")) {
        actions.add("Timeout");
      }
      if (overrides(actor, "restart")) {
        actions.add("Restart");
      }
    }
    return actions;
  }

  private static boolean overrides(Object actor, String handler) {
    return Stream.of(actor.getClass().getMethods())
        .noneMatch(it -> it.getName().equals(handler) && it.getDeclaringClass() == Actor.class);
  }
}
