package tern.checker.engine;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// What a fuzzer drives: a current state, whose enabled steps are numbered from 0. The same steps
/// from the start must lead to the same state. Not thread-safe.
///
/// Internal: this interface may change with any release.
public interface Subject {
  /// Goes to the start.
  void reset();

  /// How many steps are enabled.
  int steps();

  /// What is known of an enabled step.
  Choice choice(int step);

  /// Whether an enabled step is known to change nothing.
  default boolean stutters(int step) {
    return false;
  }

  /// Takes an enabled step.
  void take(int step);

  /// The names of what the current state, or the step to it, violates.
  List<String> violated();

  /// Whether a node has failed, so that no step is enabled.
  boolean hasFailed();

  /// A hash of the outline of the state, the same in every process.
  long outline();

  /// A hash of a finer outline of one node and of the budgets that are left.
  default long detail(int node) {
    return 0;
  }

  /// The current state, equal to another if the states are; null if it cannot be copied.
  @Nullable Object save();

  /// Returns to a saved state; false if it is not known any more.
  boolean restore(Object saved);

  /// Another one of the same system, for another thread.
  Subject fork();

  /// Frees memory if that is needed. No fork is in use meanwhile, and each is reset or restored
  /// afterwards.
  default void tidy() {}

  /// The enabled step with a name, or -1.
  default int find(String name) {
    for (int step = 0; step < steps(); step++) {
      if (choice(step).name().equals(name)) {
        return step;
      }
    }
    return -1;
  }

  /// The enabled step that a schedule names at an index; an [IllegalArgumentException] if there is
  /// none.
  default int require(List<String> schedule, int index) {
    int step = find(schedule.get(index));
    if (step < 0) {
      throw new IllegalArgumentException(
          "step %d: %s is not enabled; enabled: %s"
              .formatted(
                  index + 1,
                  schedule.get(index),
                  IntStream.range(0, steps()).mapToObj(it -> choice(it).name()).toList()));
    }
    return step;
  }

  /// A step as a scheduler sees it.
  ///
  /// @param name its event; no two enabled steps have the same
  /// @param action the event without its parameters
  /// @param key a small number for the name
  /// @param strand a small number that the deliveries of one channel share
  /// @param node where it happens: steps of one node race
  /// @param cost the budget that it consumes, or [Move#FREE]
  /// @param owed whether it must happen eventually
  record Choice(
      String name, String action, int key, int strand, int node, int cost, boolean owed) {}

  /// The name under which an exception of the system is a violation.
  static String thrown(Throwable e) {
    return "throws " + e.getClass().getSimpleName();
  }

  /// A hash of a hash and one more number.
  static long mix(long hash, long number) {
    long mixed = (hash + number + 1) * 0x9E3779B97F4A7C15L;
    return mixed ^ (mixed >>> 29);
  }
}
