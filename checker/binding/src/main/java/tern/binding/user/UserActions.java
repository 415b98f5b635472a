package tern.binding.user;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tern.binding.spec.SpecMachine;
import tern.engine.explore.StateGraph;
import tern.harness.ActorEvent;
import tern.harness.Walk;

/// Finds the names of the actions of a user's protocol.
final class UserActions {
  private UserActions() {}

  /// Returns the names of the actions that can be found without exploring any further states. These
  /// are the actions of the events enabled in the initial state. If such an event belongs to an
  /// enum or a sealed interface, all other members of that type count too.
  static Set<String> withoutSearch(UserBinding binding) {
    var names = new LinkedHashSet<>(binding.spec().map(SpecMachine::actions).orElse(Set.of()));
    for (var step : new Walk<>(binding.system()).steps()) {
      names.add(UserSteps.call(step.event()).action());
      names.addAll(alternatives(step.event().getClass()));
    }
    return names;
  }

  /// Returns the names from [#withoutSearch], plus every action that occurs in `graph`.
  static Set<String> afterSearch(UserBinding binding, StateGraph<Object, Object> graph) {
    var names = new TreeSet<>(graph.actionCounts().keySet());
    names.addAll(withoutSearch(binding));
    return names;
  }

  private static List<String> alternatives(Class<?> type) {
    var names = new ArrayList<String>();
    if (type.getEnumConstants() != null) {
      for (var constant : type.getEnumConstants()) {
        names.add(constant.toString());
      }
    }
    for (var parent : type.getInterfaces()) {
      if (parent.isSealed() && parent != ActorEvent.class) {
        leaves(parent).forEach(it -> names.add(it.getSimpleName()));
      }
    }
    return names;
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(UserActions::leaves)
        : Stream.of(type);
  }
}
