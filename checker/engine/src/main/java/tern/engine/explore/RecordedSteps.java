package tern.engine.explore;

import java.util.BitSet;
import java.util.TreeMap;

/// The steps that the search of a state machine has computed, kept for the check of liveness. They
/// are only a cache: all are dropped once they take an eighth of the heap.
final class RecordedSteps {
  private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 8;

  /// The steps of each chunk, by the number of its first state.
  private final TreeMap<Integer, OfChunk> chunks = new TreeMap<>();

  private long bytes;

  /// The steps of the states of one [Chunk].
  ///
  /// @param ends for each state, the index at which its steps end
  /// @param roots the successor of each step, in compressed form
  /// @param events the id of each step's event
  /// @param optional the steps that are not weakly fair
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  record OfChunk(int[] ends, long[] roots, int[] events, BitSet optional) {}

  /// A callback for a recorded step.
  @FunctionalInterface
  interface Visitor {
    void step(int event, boolean fair, long root);
  }

  void add(int firstState, OfChunk steps) {
    bytes +=
        (long) steps.roots.length * (Long.BYTES + Integer.BYTES)
            + (long) steps.ends.length * Integer.BYTES;
    if (bytes <= MAX_BYTES) {
      chunks.put(firstState, steps);
    } else {
      chunks.clear();
    }
  }

  /// Visits the recorded steps of a state, and returns whether there are any. If so, they are all
  /// of its steps, and the state has no failure.
  boolean forEachStep(int state, Visitor visitor) {
    var entry = chunks.floorEntry(state);
    if (entry == null || state - entry.getKey() >= entry.getValue().ends.length) {
      return false;
    }
    var steps = entry.getValue();
    int index = state - entry.getKey();
    int begin = index == 0 ? 0 : steps.ends[index - 1];
    for (int i = begin; i < steps.ends[index]; i++) {
      visitor.step(steps.events[i], !steps.optional.get(i), steps.roots[i]);
    }
    return begin < steps.ends[index];
  }
}
