package tern.engine.explore;

import java.util.ArrayList;
import java.util.List;
import tern.engine.moves.TransitionCache;
import tern.engine.store.IntArray;
import tern.engine.store.PairTable;

/// Maps the states and events of a source [StateGraph] to the equal ones in a target graph with the
/// same nodes and links. Lookups of the parts that states share are cached. Not thread-safe.
public final class Counterparts {
  /// The result of a lookup when the other graph has no equal state or event.
  public static final int ABSENT = -1;

  /// The amount added to each cached result, so that 0 can mean "not looked up yet" and [#ABSENT]
  /// can be cached.
  private static final int OFFSET = 2;

  private static final int NOT_CACHED = 0;

  private final TransitionCache<?, ?, ?, ?> from;
  private final TransitionCache<?, ?, ?, ?> to;
  private final List<IntArray> known = new ArrayList<>();
  private final IntArray knownEvents = new IntArray();
  private final int[] sourceCells;
  private final int[] targetCells;

  Counterparts(TransitionCache<?, ?, ?, ?> from, TransitionCache<?, ?, ?, ?> to) {
    if (from.nodeCount() != to.nodeCount() || !from.links().equals(to.links())) {
      throw new IllegalArgumentException(
          "cannot compare the graphs: their systems have different nodes or links");
    }
    this.from = from;
    this.to = to;
    this.sourceCells = from.tree.unsetCells();
    this.targetCells = new int[to.tree.cells()];

    for (int place = 0; place < from.tree.places; place++) {
      known.add(new IntArray());
    }
  }

  /// Translates a state's number in the source graph to the number of the equal state in the target
  /// graph. Returns [#ABSENT] if there is no equal state.
  public int state(int number) {
    from.tree.read(from.tree.root().get(PairTable.FIRST_ID + number), sourceCells);
    if (from.isMachine() || to.isMachine()) {
      return ofMachine(from.nodes(sourceCells).getFirst());
    }
    for (int place = 0; place < from.tree.places; place++) {
      targetCells[place] = translate(place, sourceCells[place]);
      if (targetCells[place] == ABSENT) {
        return ABSENT;
      }
    }
    return findInTarget();
  }

  /// Looks up a state machine's state as a whole, since the graphs may split it differently.
  private int ofMachine(Object value) {
    if (!from.system.purse().equals(to.system.purse())) {
      return ABSENT;
    }
    if (to.machineCodec != null) {
      to.machineCodec.write(value, targetCells, to.machineCodec.noParts());
    } else {
      int budgetPlace = to.ids.budgetPlace();
      targetCells[0] = to.ids.find(0, value); // the only node
      targetCells[budgetPlace] = to.ids.find(budgetPlace, List.of());
    }
    return findInTarget();
  }

  private int findInTarget() {
    int id = to.tree.find(targetCells);
    return id == PairTable.ABSENT ? ABSENT : id - PairTable.FIRST_ID;
  }

  /// Translates the id in one place of a source vector to the target's id of the equal value.
  private int translate(int place, int number) {
    int cached = known.get(place).get(number);
    if (cached != NOT_CACHED) {
      return cached - OFFSET;
    }
    int translated = to.ids.find(place, from.ids.valueAt(place, number));
    known.get(place).set(number, translated + OFFSET);
    return translated;
  }

  /// Translates an event's number in the source graph to the number of the equal event in the
  /// target graph. Returns [#ABSENT] if there is no equal event.
  public int event(int number) {
    int cached = knownEvents.get(number);
    if (cached != NOT_CACHED) {
      return cached - OFFSET;
    }
    int translated = to.ids.events.find(from.event(number));
    knownEvents.set(number, translated + OFFSET);
    return translated;
  }
}
