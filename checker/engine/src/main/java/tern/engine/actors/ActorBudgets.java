package tern.engine.actors;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.actors.ActorState.Status;
import tern.engine.system.Mistakes;
import tern.harness.ActorGroup;
import tern.harness.Address;

/// The budgets of an `ActorSystem`, each of which limits a kind of fault or optional step. Their
/// indices follow the order of declaration.
public final class ActorBudgets {
  public static final String LOSSES = "losses";
  public static final String DUPLICATES = "duplicates";

  private final Map<String, Integer> sizes = new LinkedHashMap<>();

  /// The name of the budget of each timer that has one.
  private final Map<String, String> ofTimers = new HashMap<>();

  private final List<Crashes> crashes = new ArrayList<>();

  /// A budget of crashes, which leave an actor with the given status.
  ///
  /// @param groups the groups whose members may crash; empty for all
  record Crashes(String budget, Status status, List<ActorGroup<?>> groups) {
    boolean applyTo(Address actor) {
      return groups.isEmpty() || groups.stream().anyMatch(it -> it.members().contains(actor));
    }
  }

  void add(String name, int size) {
    Mistakes.require(
        size >= 0, "the budget %s is %s".formatted(name, size), "use 0 to allow nothing");
    if (sizes.put(name, size) != null) {
      throw Mistakes.withoutRemedy("the budget " + name + " is declared twice");
    }
  }

  /// Adds a budget of crashes. It is named `kind`, unless that name is taken.
  void addCrashes(String kind, int size, Status status, List<ActorGroup<?>> groups) {
    boolean isQualified = sizes.containsKey(kind) && !groups.isEmpty();
    var name = isQualified ? kind + " of " + groups.getFirst().name() : kind;
    crashes.add(new Crashes(name, status, groups));
    add(name, size);
  }

  void addTimeouts(String timer, int size) {
    var name = timer + " timeouts";
    ofTimers.put(timer, name);
    add(name, size);
  }

  public List<String> names() {
    return List.copyOf(sizes.keySet());
  }

  /// Returns the initial number of units of each budget, by its index.
  public List<Integer> sizes() {
    return List.copyOf(sizes.values());
  }

  /// Returns the initial number of units of a budget; 0 if it is not declared.
  int size(String name) {
    return sizes.getOrDefault(name, 0);
  }

  List<Crashes> crashes() {
    return crashes;
  }

  /// Returns the name of the budget that limits the expiries of a timer, if there is one.
  Optional<String> ofTimer(String timer) {
    return Optional.ofNullable(ofTimers.get(timer));
  }

  /// Returns the actions of the faults that have a budget, even one of 0.
  public List<String> faultActions() {
    var byBudget = new HashMap<>(Map.of(LOSSES, "Lose", DUPLICATES, "Duplicate"));
    crashes.forEach(
        it -> byBudget.put(it.budget(), it.status() == Status.RESTARTING ? "Restart" : "Crash"));
    byBudget.keySet().retainAll(sizes.keySet());
    return List.copyOf(byBudget.values());
  }

  /// Whether a budget is declared, with at least one unit.
  boolean allowsAny(String name) {
    return size(name) > 0;
  }

  /// Returns the index of a budget.
  ///
  /// @throws InvalidProtocolException if no budget has that name
  int indexOf(String name) {
    int index = names().indexOf(name);
    if (index < 0) {
      var known = sizes.isEmpty() ? "" : "use " + String.join(", ", names()) + ", or ";
      throw new InvalidProtocolException(
          "no budget is named " + name, known + "declare it with budget(name, times)");
    }
    return index;
  }
}
