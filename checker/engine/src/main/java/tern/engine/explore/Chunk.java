package tern.engine.explore;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.engine.explore.StateGraph.Caught;
import tern.engine.moves.Round;
import tern.engine.store.PairBatch;
import tern.engine.store.PairTable;
import tern.engine.store.RecentRoots;

/// A range of consecutive states that one worker expands, with the results: successors, step
/// counts, property values and failures.
final class Chunk {
  /// The value of `goalState` when no state of the chunk satisfies the search goal.
  static final int NONE = -1;

  /// The chunk's position in the order in which chunks are merged into the graph.
  final int sequence;

  /// The number of the chunk's first state.
  final int from;

  final ResultCounts resultCounts = new ResultCounts();

  /// The first state with each fatal failure, by the failure's name.
  final SortedMap<String, Integer> failures = new TreeMap<>();

  /// The first occurrence of each exception, by `Thrown.key`.
  final Map<String, Caught> caught = new LinkedHashMap<>();

  /// The compressed successors that may be new, each with its [note][Successors#add].
  private long[] successorRoots = new long[0];

  private long[] successorNotes = new long[0];

  /// For each state, the index at which its successors end.
  private final int[] ends;

  private int expanded;

  /// The number of steps so far whose successors the worker has collected.
  private int collected;

  private long[] stepsByEvent = new long[64];

  /// The first state with a step of each event that has one, by the event's id.
  private int[] firstSources = new int[stepsByEvent.length];

  /// The number of the state that satisfies the search goal, or [#NONE].
  int goalState = NONE;

  /// The number of states that are outside the bound.
  int outside;

  /// The findings of a [Round] in this chunk's steps, or null in any other search.
  Round.@Nullable Findings findings;

  /// The collected steps that are not weakly fair, or null if the steps are not to be recorded.
  private @Nullable BitSet optional;

  /// All steps, if they were to be recorded and the protocol has not thrown.
  RecordedSteps.@Nullable OfChunk recorded;

  Chunk(int sequence, int from, int count) {
    this.sequence = sequence;
    this.from = from;
    this.ends = new int[count];
  }

  /// Makes this chunk of a state machine keep all its steps in [#recorded].
  void recordSteps() {
    optional = new BitSet();
  }

  /// Notes that the step that is counted next is not weakly fair.
  void markOptional() {
    if (optional != null) {
      optional.set(collected);
    }
  }

  /// Returns the number of states assigned to this chunk.
  int assigned() {
    return ends.length;
  }

  /// Returns the number of states that have been expanded so far.
  int expanded() {
    return expanded;
  }

  /// Counts a step whose successor the worker has collected. `event` is the id of its event, or for
  /// a `NumberedMachine` that of its action.
  void countStep(int event) {
    countEvent(event);
    collected++;
  }

  /// Counts a step whose successor the worker has skipped as already known; see `SleepSets`.
  void countSkippedStep(int event) {
    countEvent(event);
  }

  private void countEvent(int event) {
    if (event >= stepsByEvent.length) {
      stepsByEvent = Arrays.copyOf(stepsByEvent, Math.max(2 * stepsByEvent.length, event + 1));
      firstSources = Arrays.copyOf(firstSources, stepsByEvent.length);
    }
    if (stepsByEvent[event]++ == 0) {
      firstSources[event] = from + expanded;
    }
  }

  /// Copies the successor states that a worker has just computed into this chunk. Omits the states
  /// in `recent`, the worker's cache of recently seen states. Those are already in this chunk, or
  /// in a chunk that is merged into the graph before this one.
  void addSuccessors(Successors successors, RecentRoots recent) {
    if (optional != null && caught.isEmpty()) {
      recorded = successors.asRecorded(Arrays.copyOf(ends, expanded), optional);
    }
    successorRoots = new long[collected];
    successorNotes = new long[collected];
    int kept = 0;
    int next = 0;
    for (int state = 0; state < expanded; state++) {
      for (; next < ends[state]; next++) {
        long root = successors.root(next);
        if (recent.add(root)) {
          successorNotes[kept] = successors.note(next);
          successorRoots[kept++] = root;
        }
      }
      ends[state] = kept;
    }
  }

  /// Removes the successors that are already in `roots`, the table of visited states.
  void dropKnown(PairTable roots, PairBatch batch) {
    int kept = 0;
    int next = 0;
    int last = expanded == 0 ? 0 : ends[expanded - 1];
    for (int state = 0; state < expanded; state++) {
      for (; next < ends[state]; next++) {
        int inBatch = next % PairBatch.MAX;
        if (inBatch == 0) {
          batch.set(successorRoots, next, Math.min(next + PairBatch.MAX, last));
          roots.find(batch);
        }
        if (batch.found[inBatch] == PairTable.ABSENT) {
          successorNotes[kept] = successorNotes[next];
          successorRoots[kept++] = successorRoots[next];
        }
      }
      ends[state] = kept;
    }
  }

  /// Records the property results and the failure of one state. Call this after counting all of the
  /// state's steps.
  ///
  /// @param falses the `Question`s that are false in the state
  /// @param failure the name of the state's fatal failure, or null
  void endState(int number, BitSet falses, @Nullable String failure) {
    resultCounts.add(falses, number);
    if (failure != null) {
      failures.putIfAbsent(failure, number);
    }
    ends[expanded++] = collected;
  }

  /// Records an exception, unless an earlier state of this chunk has the same violation.
  void addException(Caught exception) {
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

  /// Returns the successor at `index`, in compressed form.
  long successor(int index) {
    return successorRoots[index];
  }

  /// Returns the sleep set of the successor at `index`. Not for a state machine.
  long sleepSet(int index) {
    return successorNotes[index];
  }

  /// Returns the id of the event that leads to the successor at `index`. Only for a state machine.
  int arrivalEvent(int index) {
    return (int) successorNotes[index];
  }

  /// Returns the number of the first state with a step of an event, which must have one.
  int firstSource(int event) {
    return firstSources[event];
  }

  /// Returns the class of the successor at `index`. Only if the graph [stores
  /// classes][StateGraph#storesClasses].
  int successorClass(int index) {
    return PairTable.first(successorNotes[index]);
  }

  /// Returns the number of steps for each event, indexed by event id.
  long[] stepsByEvent() {
    return stepsByEvent;
  }
}
