package tern.engine.actors;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.engine.actors.ActorState.Status;
import tern.engine.reflect.PerClass;
import tern.harness.Actor;
import tern.harness.Address;

/// Presents a `World` as named variables; see `World.variables`.
final class WorldVariables {
  /// Whether a class of actors overrides [Actor#timeout], and so may have timers.
  private static final ClassValue<Boolean> HANDLES_TIMERS =
      PerClass.of(type ->
          Stream.of(type.getMethods())
              .anyMatch(it ->
                  it.getName().equals("timeout")
                      && it.getParameterCount() == 3
                      && it.getDeclaringClass() != Actor.class));

  private final ActorWorld<?> world;
  private final Roster<?> roster;
  private final Map<String, Object> variables = new LinkedHashMap<>();

  private WorldVariables(ActorWorld<?> world, Roster<?> roster) {
    this.world = world;
    this.roster = roster;
  }

  /// Returns the variables of a world of the given actors, by name.
  static Map<String, Object> of(ActorWorld<?> world, ActorDeclarations<?> actors) {
    var all = new WorldVariables(world, actors.roster());
    all.addGroups();
    all.variables.put("network", world.network());
    all.addTimers();
    all.addCrashes(actors.budgets());
    all.addSpent(actors.budgets());
    all.addHistories(actors.histories());
    return all.variables;
  }

  private void addGroups() {
    for (var group : roster.groups()) {
      boolean alone = group.members().size() == 1 && group.address().index() == Address.ALONE;
      variables.put(group.name(), alone ? world.state(group) : world.states(group));
    }
  }

  private void addTimers() {
    var addresses = roster.addresses();
    if (addresses.stream().anyMatch(it -> HANDLES_TIMERS.get(roster.behaviour(it).getClass()))) {
      variables.put("timers", addresses.stream().collect(toMap(it -> it, world::timers)));
    }
  }

  private void addCrashes(ActorBudgets budgets) {
    for (var crashes : budgets.crashes()) {
      var name = crashes.status() == Status.CRASHED ? "crashed" : "restarting";
      variables.put(name, actorsWhere(it -> it.status() == crashes.status()));
    }
  }

  /// Adds the units spent. Unlike the units left, they compare between systems with other budgets.
  private void addSpent(ActorBudgets budgets) {
    var names = budgets.names();
    if (!names.isEmpty()) {
      variables.put(
          "spent",
          names.stream().collect(toMap(it -> it, it -> budgets.size(it) - world.left(it))));
    }
  }

  private void addHistories(HistoryVariables histories) {
    histories.all().forEach(it -> variables.put(it.name, world.history(it)));
    if (histories.recordsOperations()) {
      variables.put("history", world.operations().rounds());
      variables.put("pending", actorsWhere(ActorState::pending));
    }
  }

  private Set<Address> actorsWhere(Predicate<ActorState> test) {
    return roster.addresses().stream().filter(it -> test.test(world.node(it))).collect(toSet());
  }
}
