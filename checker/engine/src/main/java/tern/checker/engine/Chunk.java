package tern.checker.engine;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.StateGraph.Caught;
import tern.checker.engine.store.PairBatch;
import tern.checker.engine.store.PairTable;
import tern.checker.engine.store.RecentRoots;

/// A range of consecutive states that one worker expands, with the results: successors, step
/// counts, property values and failures.
final class Chunk {
  /// The value of `found` when no state of the chunk satisfies the search goal.
  static final int NONE = -1;

  final int sequence;
  final int from;
  final ResultCounts tally = new ResultCounts();
  final SortedMap<String, Integer> failures = new TreeMap<>();
  final Map<String, Caught> caught = new LinkedHashMap<>();
  private long[] unknown = new long[0];
  private long[] asleep = new long[0];
  private final int[] ends;
  private int states;
  private int followed;
  private long[] events = new long[64];
  int found = NONE;

  /// The number of states that are outside the [bound][Bounded].
  int outside;

  Chunk(int sequence, int from, int count) {
    this.sequence = sequence;
    this.from = from;
    this.ends = new int[count];
  }

  /// Returns the number of states assigned to this chunk.
  int count() {
    return ends.length;
  }

  /// Returns the number of states that have been expanded so far.
  int states() {
    return states;
  }

  /// Counts one step of the state being expanded. `event` is the id of the step's event.
  ///
  /// @param follow true if the worker collects the step's successor; false if it skips the
  ///   successor as already known (see `SleepSets`)
  void countStep(int event, boolean follow) {
    if (event >= events.length) {
      events = Arrays.copyOf(events, Math.max(2 * events.length, event + 1));
    }
    events[event]++;
    followed += follow ? 1 : 0;
  }

  /// Copies the successor states that a worker has just computed into this chunk. Omits the states
  /// in `recent`, the worker's cache of recently seen states. Those are already in this chunk, or
  /// in a chunk that is merged into the graph before this one.
  void addSuccessors(Successors successors, RecentRoots recent) {
    unknown = new long[followed];
    asleep = new long[followed];
    int left = 0;
    int next = 0;
    for (int state = 0; state < states; state++) {
      for (; next < ends[state]; next++) {
        long root = successors.root(next);
        if (recent.add(root)) {
          asleep[left] = successors.asleep(next);
          unknown[left++] = root;
        }
      }
      ends[state] = left;
    }
  }

  /// Removes the successors that are already in `roots`, the table of visited states.
  void dropKnown(PairTable roots, PairBatch batch) {
    int left = 0;
    int next = 0;
    int last = states == 0 ? 0 : ends[states - 1];
    for (int state = 0; state < states; state++) {
      for (; next < ends[state]; next++) {
        int place = next % PairBatch.MAX;
        if (place == 0) {
          batch.set(unknown, next, Math.min(next + PairBatch.MAX, last));
          roots.find(batch);
        }
        if (batch.found[place] == PairTable.ABSENT) {
          asleep[left] = asleep[next];
          unknown[left++] = unknown[next];
        }
      }
      ends[state] = left;
    }
  }

  /// Records the property results and the failure of one state. Call this after counting all of the
  /// state's steps.
  ///
  /// @param falses the [Question]s that are false in the state
  /// @param failure the name of the state's fatal failure, or null
  void endState(int number, BitSet falses, @Nullable String failure) {
    tally.add(falses, number);
    if (failure != null) {
      failures.putIfAbsent(failure, number);
    }
    ends[states++] = followed;
  }

  /// Records an exception, unless an earlier state of this chunk has the same violation.
  void add(Caught exception) {
    caught.putIfAbsent(exception.thrown().key(), exception);
  }

  /// Returns the index at which a state's successors begin in this chunk's list of new successors.
  /// `state` counts from 0 within the chunk.
  int begin(int state) {
    return state == 0 ? 0 : ends[state - 1];
  }

  int end(int state) {
    return ends[state];
  }

  long unknown(int index) {
    return unknown[index];
  }

  /// Returns the sleep set (the steps to skip; see [SleepSets]) of the successor state at `index`.
  long asleep(int index) {
    return asleep[index];
  }

  /// Returns the number of steps for each event, indexed by event id.
  long[] events() {
    return events;
  }
}
