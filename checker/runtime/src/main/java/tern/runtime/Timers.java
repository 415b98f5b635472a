package tern.runtime;

import io.vavr.collection.Vector;
import java.util.HashMap;
import java.util.Map;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Enabled;

/// What a rank does when time has passed. In the model, a timeout may strike at any moment.
final class Timers {
  /// A freeze is stale after so many ticks.
  private static final int STALE = 20;

  private record Attempt(Dir dir, int tid) {}

  private Map<Attempt, Integer> ages = Map.of();

  /// The events to try at a tick.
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
