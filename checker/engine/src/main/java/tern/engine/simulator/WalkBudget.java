package tern.engine.simulator;

import tern.harness.Simulator;

/// A [Simulator.Budget] with the units that one walk has left.
final class WalkBudget implements Simulator.Budget {
  private final String name;
  final int index;
  private int left;

  /// Whether other steps than `Busy` and `StayBusy` use the budget.
  boolean hasOtherUses;

  private final SimulationChecklists declared;

  WalkBudget(String name, int index, int size, SimulationChecklists declared) {
    this.declared = declared;
    this.name = name;
    this.index = index;
    this.left = size;
  }

  void spend() {
    left--;
  }

  /// Notes that the budget limits some steps.
  void attach(boolean toDelays) {
    hasOtherUses |= !toDelays;
    declared.noteAttached(name);
  }

  @Override
  public int left() {
    return left;
  }

  @Override
  @SuppressWarnings("EqualsHashCode") // equal only to itself
  public int hashCode() {
    return index; // gives a hash table the same order in every walk
  }

  @Override
  public String toString() {
    return name;
  }
}
