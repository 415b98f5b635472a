package tern.harness;

import java.util.List;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;

/// A quick test for two mistakes in a protocol that would invalidate every result: values that are
/// compared by identity, and methods that return different results for the same arguments.
final class Purity {
  /// The length of the trial run. Impurity nearly always shows in the first step.
  private static final int STEPS = 20;

  private Purity() {}

  static <S, N, M, E> void require(NodeSystem<S, N, M, E> protocol) {
    require(protocol, "different initial states", protocol.starts(), protocol.starts());
    if (protocol.starts().isEmpty()) {
      throw new IllegalArgumentException(name(protocol) + " has no initial state");
    }
    Walk.all(protocol).forEach(walk -> require(protocol, walk));
  }

  private static <S, N, M, E> void require(NodeSystem<S, N, M, E> protocol, Walk<S, N, M, E> walk) {
    var place = "from the initial state";
    for (int i = 0; i < STEPS; i++) {
      var steps = steps(walk);
      require(protocol, "different steps " + place, steps, steps(walk));
      if (steps.isEmpty()) {
        return;
      }
      var step = steps.get(i % steps.size());
      walk.take(step);
      place = "after " + Names.stored(step.event());
    }
  }

  /// Returns the steps that are enabled in the walk's current state, or an empty list if the
  /// protocol's code throws. The exception can be ignored here, because the full search meets it
  /// again and reports it with a trace.
  private static <S, E> List<Step<S, E>> steps(Walk<S, ?, ?, E> walk) {
    try {
      return walk.steps();
    } catch (RuntimeException _) {
      return List.of();
    }
  }

  private static void require(NodeSystem<?, ?, ?, ?> protocol, String what, Object a, Object b) {
    if (!a.equals(b) || a.hashCode() != b.hashCode()) {
      throw new IllegalArgumentException(
          "%s returns %s on each call: use records or enums for states, messages and events, and keep its methods pure"
              .formatted(name(protocol), what));
    }
  }

  private static String name(NodeSystem<?, ?, ?, ?> protocol) {
    return protocol.getClass().getSimpleName();
  }
}
