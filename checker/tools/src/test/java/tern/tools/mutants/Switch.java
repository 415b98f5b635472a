package tern.tools.mutants;

import java.util.BitSet;
import java.util.function.Supplier;

/// Selects the active mutant. The instrumented kernel calls [#on] at every mutation site. Not
/// thread-safe.
public final class Switch {
  static final int NONE = -1;

  /// The limit on evaluations of the active mutant in one step. A step that exceeds it is treated
  /// as an endless loop.
  private static final int MAX_PASSES = 1_000;

  private static int passes;
  private static int active = NONE;
  private static BitSet reached = new BitSet();

  private Switch() {}

  /// Records that this mutant's site was evaluated, and returns whether the mutant is active.
  public static boolean on(int mutant) {
    reached.set(mutant);
    if (mutant == active && ++passes > MAX_PASSES) {
      throw new IllegalStateException("endless loop");
    }
    return mutant == active;
  }

  /// The result of a computation, and the mutants whose sites it evaluated.
  record Traced<T>(T value, BitSet reached) {}

  /// Runs a computation with this mutant active, or with no mutant if `mutant` is [#NONE].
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
