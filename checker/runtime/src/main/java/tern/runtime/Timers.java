package tern.runtime;

import io.vavr.collection.Vector;
import java.util.HashMap;
import java.util.Map;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Enabled;

/// Chooses the events that a rank tries on each clock tick, such as timeouts. The model lets a
/// timeout fire at any moment, whereas this class offers it only after enough ticks have passed.
final class Timers {
  /// The age in ticks after which an export may be cancelled because its subtree is still not
  /// frozen.
  private static final int STALE = 20;

  private record Attempt(Dir dir, int tid) {}

  private Map<Attempt, Integer> ages = Map.of();

  /// Adds one tick to the age of each export in progress, and returns the events that the rank
  /// should try on this tick.
  Vector<Event.AtRank> tick(Mds m) {
    var older = new HashMap<Attempt, Integer>();
    m.exports()
        .keysIterator()
        .map(d -> attempt(m, d))
        .forEach(it -> older.put(it, ages.getOrDefault(it, 0) + 1));
    ages = older;
    return Enabled.protocol(m)
        .filter(event ->
            switch (event) {
              case Event.FindStaleExportFreeze(_, var d) ->
                  ages.getOrDefault(attempt(m, d), 0) > STALE;
              case Event.AuthUnpin _ -> false;
              default -> true;
            });
  }

  private static Attempt attempt(Mds m, Dir d) {
    return new Attempt(d, m.exportOf(d).tid());
  }
}
