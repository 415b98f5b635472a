package tern.checker.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import tern.checker.engine.DistributedSystem.Value;
import tern.checker.engine.SharedCounts.Witness;

/// Checks and expands the states of a [DistributedSystem]. A state can be expanded only after it
/// has been checked, in any process, and the values found by that check have been added to the
/// system. Not thread-safe.
@Internal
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
  private final Map<BitSet, long[]> groups = new HashMap<>();

  private final Map<String, Witness> witnesses = new TreeMap<>();
  private long[] events = new long[64];
  private long states;
  private long outside;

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
    expander.load(cells);
  }

  /// Calls `visitor` with each successor of a state. The array is valid only during the call.
  public void expand(int[] state, Consumer<int[]> visitor) {
    load(state);
    expander.forEachStep((event, owed, next, changed) -> {
      for (int place = 0; place < cells.length; place++) {
        successor[place] =
            next[place] == cells[place] ? state[place] : system.shared(place, next[place]);
      }
      visitor.accept(successor);
    });
  }

  /// Evaluates the questions on a state and its steps, and counts them.
  ///
  /// @param depth the state's breadth-first level, which is 1 for an initial state
  public void check(int[] state, int depth) {
    load(state);
    var falses = worker.checkLoaded(depth == 1, this::count);
    states++;
    outside += expander.isOutside() ? 1 : 0;
    long[] group = groups.get(falses);
    if (group == null) {
      group = new long[1];
      groups.put((BitSet) falses.clone(), group);
      for (int i = 0; i < system.questions.size(); i++) {
        boolean isGoal = system.questions.get(i).kind() == Question.Kind.REACH;
        if (falses.get(i) != isGoal) {
          witnesses.putIfAbsent("question " + i, new Witness(depth, state.clone(), isGoal));
        }
      }
    }
    group[0]++;
    if (expander.failure() != null) {
      noteViolation("failure " + expander.failure(), state, depth);
    }
    for (int i = 0; i < expander.thrown().size(); i++) {
      noteViolation("exception " + expander.thrown().get(i).key(), state, depth);
    }
  }

  private void noteViolation(String key, int[] state, int depth) {
    witnesses.putIfAbsent(key, new Witness(depth, state.clone(), false));
  }

  private void count(int event, boolean owed, int[] next, long changed) {
    if (event >= events.length) {
      events = Arrays.copyOf(events, 2 * event);
    }
    events[event]++;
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
  /// @throws InvalidProtocolException if a value cannot be encoded
  public List<Value> newValues() {
    var components = system.cache.components;
    if (components != null && components.hasLostOrder()) {
      throw new InvalidProtocolException(
          "a state cannot be sent to another process, because it holds a set or map whose order equals() ignores",
          "use a List, or a set or map without an order of insertion or a comparator");
    }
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
    for (int event = 0; event < events.length; event++) {
      if (events[event] > 0) {
        actions.merge(system.cache.action(event), events[event], Long::sum);
      }
    }
    var truths = new TreeMap<String, Long>();
    groups.forEach((falses, count) -> {
      for (int i = 0; i < system.questions.size(); i++) {
        truths.merge(system.questions.get(i).name(), falses.get(i) ? 0 : count[0], Long::sum);
      }
    });
    return new SharedCounts(states, outside, actions, truths, new TreeMap<>(witnesses));
  }
}
