package tern.lab.servers;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import tern.ceph.trace.describe.MigrationSide;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Cluster;
import tern.runtime.Access;

/// Statistics about a run of real processes, gathered while its logged steps are replayed. They
/// record how long each migration before the first crash kept a directory unwritable. They also
/// count the crashes by the phase that the crashed rank was in.
final class FreezeStats {
  private final Dir dir;
  private final int handovers;
  private final List<Double> durations = new ArrayList<>();
  private TreeMap<String, Integer> crashesByPhase = TreeMap.empty();
  private OptionalLong frozenSince = OptionalLong.empty();

  /// Measures at most `handovers` freezes: one for each planned migration of `dir`.
  FreezeStats(Dir dir, int handovers) {
    this.dir = dir;
    this.handovers = handovers;
  }

  void step(long nanos, Event event, Cluster before, Cluster after) {
    if (event instanceof Event.Halt(var r)) {
      phasesOf(before.mds().get(r).get())
          .forEach(phase -> crashesByPhase = crashesByPhase.put(phase, 1, Integer::sum));
    }
    if (crashesByPhase.isEmpty() && durations.size() < handovers) {
      boolean served = after.mds().valuesIterator().exists(m -> Access.of(m, dir) == Access.HERE);
      if (!served && frozenSince.isEmpty()) {
        frozenSince = OptionalLong.of(nanos);
      } else if (served && frozenSince.isPresent()) {
        durations.add((nanos - frozenSince.getAsLong()) / 1e6);
        frozenSince = OptionalLong.empty();
      }
    }
  }

  private static Vector<String> phasesOf(Mds m) {
    var sides = Vector.of(MigrationSide.values());
    var all = sides.flatMap(side -> side.all(m).map(it -> side + " " + it.phase())).distinct();
    return all.isEmpty() ? Vector.of(m.state().toString()) : all;
  }

  /// Returns the duration of each freeze in milliseconds, in ascending order.
  List<Double> millis() {
    return durations.stream().sorted().toList();
  }

  Map<String, Integer> crashesByPhase() {
    return crashesByPhase.toJavaMap();
  }
}
