package tern.ceph.trace.shrink;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import tern.ceph.trace.describe.DeliveryLog;
import tern.ceph.trace.describe.InFlight;
import tern.ceph.trace.describe.Participant;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;

/// Replays a trace on the kernel with some steps left out, to find out whether given violations
/// still occur. The replay ends as soon as they do.
///
/// An event that is not enabled in the shorter trace is skipped. An event that receives an MDS map
/// names the map by its position among the maps in flight. Dropping steps can change that position,
/// so the replay adjusts it.
final class Rerun {
  private final Model model;
  private final Path<Cluster, Event> path;
  private final Causality causality;
  private final List<KernelViolation> wanted;

  Rerun(Model model, Path<Cluster, Event> path, List<KernelViolation> wanted) {
    this.model = model;
    this.path = path;
    this.causality = Causality.of(path);
    this.wanted = List.copyOf(wanted);
  }

  Causality causality() {
    return causality;
  }

  /// Replays the trace without the steps in `dropped`, until a step reproduces all the required
  /// violations. Returns the replayed steps, or empty if no step reproduces the violations.
  Optional<Path<Cluster, Event>> without(BitSet dropped) {
    var taken = new ArrayList<Step<Cluster, Event>>();
    var cluster = path.initial();
    var log = new DeliveryLog(cluster);
    for (int number = 1; number <= path.length(); number++) {
      var event = event(number, log);
      if (!dropped.get(number)
          && event.isPresent()
          && cluster.apply(model, event.get()) instanceof Outcome.Happened(var next)) {

        log.follow(number, event.get(), next);
        taken.add(new Step<>(event.get(), next));
        if (isWanted(cluster, next)) {
          return Optional.of(new Path<>(path.initial(), taken));
        }
        cluster = next;
      }
    }
    return Optional.empty();
  }

  private boolean isWanted(Cluster before, Cluster after) {
    return wanted.stream().allMatch(violation -> violation.isIn(model, before, after));
  }

  /// Returns the event with which to replay step `number` of the original trace.
  ///
  /// An event that receives an MDS map identifies the map by its position among the maps in flight,
  /// so that position is recomputed for this replay. The result is empty if the map is not in
  /// flight.
  private Optional<Event> event(int number, DeliveryLog log) {
    var event = path.steps().get(number - 1).event();
    if (!(event instanceof Event.Seeing map)) {
      return Optional.of(event);
    }
    var published =
        log.inFlight(Participant.monitor(), Participant.at(map)).stream()
            .map(InFlight::sentIn)
            .toList();
    int k = published.indexOf(causality.sentIn(number).orElse(0)) + 1;
    return k == 0 ? Optional.empty() : Optional.of(Enabled.renumbered(map, k));
  }
}
