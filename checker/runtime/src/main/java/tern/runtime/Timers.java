package tern.runtime;

import io.vavr.collection.Vector;
import java.util.HashMap;
import java.util.Map;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Enabled;

/// Chooses the events that a rank tries on each clock tick, such as timeouts. In the model, a
/// timeout can fire at any moment; here it needs elapsed time.
final class Timers {
  /// The number of ticks after which an export's freeze counts as stale.
  private static final int STALE = 20;

  private record Attempt(Dir dir, int tid) {}

  private Map<Attempt, Integer> ages = Map.of();

  /// Ages the running exports by one tick, and returns the events to try.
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
