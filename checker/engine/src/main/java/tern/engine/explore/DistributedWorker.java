package tern.engine.explore;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import tern.engine.explore.DistributedSystem.Value;
import tern.engine.explore.SharedCounts.Witness;
import tern.engine.moves.Expander;
import tern.engine.system.Question;

/// Checks and expands the states of a [DistributedSystem]. A state can be expanded only after it
/// has been checked, in any process, and the values found by that check have been added to the
/// system. Not thread-safe.
public final class DistributedWorker<S, N, M, E> {
  private final DistributedSystem<S, N, M, E> system;
  private final Worker<S, N, M, E> worker;
  private final Expander<S, N, M, E> expander;

  /// The current state in local ids, and its current successor in shared ids.
  private final int[] cells;

  private final int[] successor;

  /// For each place, the local ids of the values that have no shared id yet.
  private final BitSet[] unshared;

  /// The number of states for each set of false questions.
  private final Map<BitSet, Group> groups = new HashMap<>();

  /// The first witness of each result. A key only has to be the same in every process.
  private final Map<String, Witness> witnesses = new TreeMap<>();

  private long[] stepsByEvent = new long[64];
  private long states;
  private long outside;

  /// The states that have one set of false questions.
  private static final class Group {
    private long states;
  }

  DistributedWorker(DistributedSystem<S, N, M, E> system) {
    this.system = system;
    this.worker = new Worker<>(system.cache, system.evaluator);
    this.expander = worker.expander();
    this.cells = new int[system.places()];
    this.successor = new int[cells.length];
    this.unshared = new BitSet[cells.length];
    Arrays.setAll(unshared, place -> new BitSet());
  }

  private void load(int[] state) {
    for (int place = 0; place < cells.length; place++) {
      cells[place] = system.ids.local(place, state[place]);
    }
    expander.loadVector(cells);
  }

  /// Calls `visitor` with each successor of a state. The array is valid only during the call.
  public void expand(int[] state, Consumer<int[]> visitor) {
    load(state);
    expander.forEachStep((event, fair, next, changed) -> {
      for (int place = 0; place < cells.length; place++) {
        successor[place] =
            next[place] == cells[place] ? state[place] : system.sharedId(place, next[place]);
      }
      visitor.accept(successor);
    });
  }

  /// Evaluates the questions on a state and its steps, and counts them.
  ///
  /// @param depth the state's breadth-first level, which is 1 for an initial state
  public void check(int[] state, int depth) {
    load(state);
    var falses = worker.checkLoaded(/* initial= */ depth == 1, this::countStep);
    states++;
    outside += expander.isOutside() ? 1 : 0;
    var group = groups.get(falses);
    if (group == null) {
      group = new Group();
      groups.put((BitSet) falses.clone(), group);
      noteWitnesses(falses, state, depth);
    }
    group.states++;
    if (expander.failure() != null) {
      noteViolation("failure " + expander.failure(), state, depth);
    }
    for (int i = 0; i < expander.thrown().size(); i++) {
      noteViolation("exception " + expander.thrown().get(i).key(), state, depth);
    }
  }

  /// Records a state as the witness of each question that it violates, and each goal that it
  /// reaches.
  private void noteWitnesses(BitSet falses, int[] state, int depth) {
    for (int i = 0; i < system.questions.size(); i++) {
      boolean isGoal = system.questions.get(i).kind() == Question.Kind.REACH;
      boolean isWitness = isGoal ? !falses.get(i) : falses.get(i);
      if (isWitness) {
        witnesses.putIfAbsent("question " + i, new Witness(depth, state.clone(), isGoal));
      }
    }
  }

  private void noteViolation(String key, int[] state, int depth) {
    witnesses.putIfAbsent(key, new Witness(depth, state.clone(), /* isGoal= */ false));
  }

  private void countStep(int event, boolean fair, int[] next, long changed) {
    if (event >= stepsByEvent.length) {
      stepsByEvent = Arrays.copyOf(stepsByEvent, 2 * event);
    }
    stepsByEvent[event]++;
    for (int place = 0; place < cells.length; place++) {
      if (next[place] != cells[place]) {
        noteValue(place, next[place]);
      }
    }
  }

  void noteValues(int[] localIds) {
    for (int place = 0; place < cells.length; place++) {
      noteValue(place, localIds[place]);
    }
  }

  private void noteValue(int place, int localId) {
    if (system.ids.shared(place, localId) == GlobalIds.ABSENT) {
      unshared[place].set(localId);
    }
  }

  /// Returns the values that occur in successors of the checked states, and have no id yet.
  ///
  /// @throws tern.checker.engine.InvalidProtocolException if a value cannot be encoded
  public List<Value> newValues() {
    system.ids.requireNoVariants();
    var values = new ArrayList<Value>();
    for (int i = 0; i < unshared.length; i++) {
      int place = i;
      unshared[place].stream()
          .forEach(id -> values.add(new Value(place, system.ids.encode(place, id))));
    }
    return values;
  }

  /// Returns the results for the checked states.
  public SharedCounts counts() {
    var actions = new TreeMap<String, Long>();
    for (int event = 0; event < stepsByEvent.length; event++) {
      if (stepsByEvent[event] > 0) {
        actions.merge(system.cache.action(event), stepsByEvent[event], Long::sum);
      }
    }
    var truths = new TreeMap<String, Long>();
    groups.forEach((falses, group) -> {
      for (int i = 0; i < system.questions.size(); i++) {
        truths.merge(system.questions.get(i).name(), falses.get(i) ? 0 : group.states, Long::sum);
      }
    });
    return new SharedCounts(states, outside, actions, truths, new TreeMap<>(witnesses));
  }
}
