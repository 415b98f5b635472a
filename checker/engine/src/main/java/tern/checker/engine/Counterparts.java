package tern.checker.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tern.checker.engine.store.IntArray;

/// Maps the states and events of a source [StateGraph] to the equal ones in a target graph with the
/// same nodes and links. Lookups of the parts that states share are cached. Not thread-safe.
public final class Counterparts {
  /// The result of a lookup when the other graph has no equal state or event.
  public static final int ABSENT = -1;

  /// The amount added to each cached result, so that 0 can mean "not looked up yet" and [#ABSENT]
  /// can be cached.
  private static final int OFFSET = 2;

  private final TransitionCache<?, ?, ?, ?> from;
  private final TransitionCache<?, ?, ?, ?> to;
  private final List<IntArray> known = new ArrayList<>();
  private final IntArray knownEvents = new IntArray();
  private final int[] cells;
  private final int[] found;

  Counterparts(TransitionCache<?, ?, ?, ?> from, TransitionCache<?, ?, ?, ?> to) {
    if (from.nodeCount() != to.nodeCount() || !from.links().equals(to.links())) {
      throw new IllegalArgumentException(
          "cannot compare the graphs: their systems have different nodes or links");
    }
    this.from = from;
    this.to = to;
    this.cells = new int[from.tree.cells()];
    this.found = new int[to.tree.cells()];
    Arrays.fill(cells, -1);
    for (int place = 0; place < from.tree.places; place++) {
      known.add(new IntArray());
    }
  }

  /// Translates a state's number in the source graph to the number of the equal state in the target
  /// graph. Returns [#ABSENT] if there is no equal state.
  public int state(int number) {
    from.tree.read(from.tree.root().get(number + 1), cells);
    if (from.components != null || to.components != null) {
      return ofMachine(from.nodes(cells).getFirst());
    }
    for (int place = 0; place < from.tree.places; place++) {
      found[place] = at(place, cells[place]);
      if (found[place] == ABSENT) {
        return ABSENT;
      }
    }
    return to.tree.find(found) - 1;
  }

  /// Looks up a state machine's state as a whole, since the graphs may split it differently.
  private int ofMachine(Object value) {
    if (!from.system.purse().equals(to.system.purse())) {
      return ABSENT;
    }
    if (to.components != null) {
      to.components.write(value, found, to.components.noParts());
    } else {
      found[0] = to.ids.find(0, value);
      found[1] = to.ids.find(1, List.of());
    }
    return to.tree.find(found) - 1;
  }

  private int at(int place, int number) {
    int before = known.get(place).get(number);
    if (before != 0) {
      return before - OFFSET;
    }
    int now = to.ids.find(place, from.ids.valueAt(place, number));
    known.get(place).set(number, now + OFFSET);
    return now;
  }

  /// Translates an event's number in the source graph to the number of the equal event in the
  /// target graph. Returns [#ABSENT] if there is no equal event.
  public int event(int number) {
    int before = knownEvents.get(number);
    if (before != 0) {
      return before - OFFSET;
    }
    int now = to.ids.events.find(from.event(number));
    knownEvents.set(number, now + OFFSET);
    return now;
  }
}
