package tern.checker.mutants;

import java.util.BitSet;
import java.util.function.Supplier;

/// Selects the mutant in force. The instrumented kernel asks it at every site. Not thread-safe.
public final class Switch {
  static final int NONE = -1;

  /// A step that passes the mutant more often than this is taken for an endless loop.
  private static final int MOST_PASSES = 1_000;

  private static int passes;
  private static int active = NONE;
  private static BitSet reached = new BitSet();

  private Switch() {}

  /// Whether this mutant is in force.
  public static boolean on(int mutant) {
    reached.set(mutant);
    if (mutant == active && ++passes > MOST_PASSES) {
      throw new IllegalStateException("endless loop");
    }
    return mutant == active;
  }

  /// A result, and the mutants whose sites were evaluated for it.
  record Traced<T>(T value, BitSet reached) {}

  /// Computes something with a mutant in force, or with [#NONE].
  static <T> Traced<T> under(int mutant, Supplier<T> computation) {
    active = mutant;
    passes = 0;
    reached = new BitSet();
    try {
      return new Traced<>(computation.get(), reached);
    } finally {
      active = NONE;
      reached = new BitSet();
    }
  }
}
