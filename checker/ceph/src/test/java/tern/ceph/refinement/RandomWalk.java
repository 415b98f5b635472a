package tern.ceph.refinement;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;
import tern.kernel.importing.Import;

/// Chooses the steps of one walk. It gives each action a random weight, and saves most failures for
/// a moment at which an import is in doubt. Unlike the fuzzer, it computes only the chosen step.
final class RandomWalk {
  /// The least weights of a step that must happen eventually, and of one that need not.
  private static final double RAREST_FAIR = 0.05;

  private static final double RAREST_OPTIONAL = 0.001;

  /// The weight of a failure while an import is in doubt.
  private static final double TIMELY_FAILURE = 0.05;

  private final Model model;
  private final RandomGenerator random;
  private final Map<Class<?>, Double> rarities = new HashMap<>();

  RandomWalk(Model model, RandomGenerator random) {
    this.model = model;
    this.random = random;
  }

  /// Returns the enabled step with the shortest random delay, or null if none is enabled.
  Cluster.@Nullable Step next(Cluster at) {
    boolean doubts =
        at.mds()
            .valuesIterator()
            .exists(m ->
                m.durableImports().nonEmpty()
                    || m.imports().exists(it -> it._2 instanceof Import.Taken));
    var byDelay = new TreeMap<Double, Event>();
    for (var event : Enabled.candidates(model.rules(), at)) {
      byDelay.put(random.nextExponential() / weight(at, event, doubts), event);
    }
    for (var event : byDelay.values()) {
      if (at.apply(model, event) instanceof Cluster.Outcome.Happened(var next)) {
        return new Cluster.Step(event, next);
      }
    }
    return null;
  }

  private double weight(Cluster at, Event event, boolean doubts) {
    double rarity = rarities.computeIfAbsent(event.getClass(), _ -> random.nextDouble());
    if (at.isOwed(event)) {
      return Math.pow(RAREST_FAIR, rarity);
    } else if (event instanceof Event.Failing) {
      return doubts ? TIMELY_FAILURE : RAREST_OPTIONAL;
    }
    return Math.pow(RAREST_OPTIONAL, rarity);
  }
}
