package tern.engine.moves;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tern.engine.store.IntArray;
import tern.engine.store.PairTable;
import tern.engine.store.VectorTree;
import tern.engine.store.VectorWriter;
import tern.engine.system.NumberedMachine;

/// The part of a [TransitionCache] that serves a [NumberedMachine]: its initial states, the ids of
/// its actions, and under a reduction the classes of its states. Thread-safe.
public final class NumberedStates<S, E> {
  /// The result of [#firstOf] for a class of which no state is stored.
  public static final int NONE = IntArray.NO_ID;

  final NumberedMachine<S, E> machine;
  final List<int[]> starts = new ArrayList<>();

  /// The keys of the classes. The id of a key in the root's table is that of its class.
  private final VectorTree keys;

  /// The number of the stored state of each class.
  private final IntArray firstStates = new IntArray();

  private final Interner<String> actions = new Interner<>();

  /// The id of each event's action, by the number of the event.
  private final IntArray actionIds = new IntArray();

  NumberedStates(NumberedMachine<S, E> machine) {
    this.machine = machine;
    this.keys = tree(machine.isReduced() ? machine.width() + 1 : 0);
    if (!machine.isReduced()) {
      starts.addAll(machine.initialVectors());
      return;
    }
    var classifier = new Classifier(machine.worker());
    for (int[] start : machine.initialVectors()) {
      if (claim(classifier.classOf(start), starts.size())) {
        starts.add(start);
      }
    }
  }

  /// Returns an empty tree for vectors of this length. A tree has at least two places, and a spare
  /// one stays 0.
  static VectorTree tree(int width) {
    int places = Math.max(2, width);
    return new VectorTree(places / 2, places);
  }

  /// Whether only the first state of each class is stored.
  public boolean isReduced() {
    return machine.isReduced();
  }

  /// Returns the number of the stored state of a class, or [#NONE].
  public int firstOf(int classId) {
    return firstStates.getId(classId);
  }

  /// Makes a state the one that stands for its class, or returns false if the class has one. Only
  /// one thread at a time may call this.
  public boolean claim(int classId, int state) {
    boolean isFirst = firstOf(classId) == NONE;
    if (isFirst) {
      firstStates.setId(classId, state);
    }
    return isFirst;
  }

  S state(int[] cells) {
    return machine.state(Arrays.copyOf(cells, machine.width()));
  }

  /// Returns the id of an event's action. A search counts steps by these ids, since the numbers of
  /// events are large, and there may be as many as states.
  public int actionId(int event) {
    int id = actionIds.getId(event);
    if (id == IntArray.NO_ID) {
      id = actions.intern(machine.actionOf(event));
      actionIds.setId(event, id);
    }
    return id;
  }

  public String action(int actionId) {
    return actions.value(actionId);
  }

  /// Finds the classes of states, for one thread.
  final class Classifier {
    private final NumberedMachine.Worker worker;
    private final VectorWriter writer = new VectorWriter(keys);
    private final int[] key = new int[keys.cells()];

    Classifier(NumberedMachine.Worker worker) {
      this.worker = worker;
    }

    int classOf(int[] state) {
      worker.classify(state, key);
      return keys.root().intern(writer.write(key)) - PairTable.FIRST_ID;
    }
  }
}
