package tern.checker.tools.corruption;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.explore.ClusterSystem;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// A sample of a model's reachable states, and of the values that occur in them.
final class StateSamples {
  private static final int STATES = 300;
  private static final int STATES_PER_VALUE = 2;
  private static final int VALUES = 200;

  private final Model model;
  private final Map<String, List<Cluster>> states = new HashMap<>();
  private final Map<String, Map<Optional<Object>, Integer>> seen = new HashMap<>();
  private final Map<Type, SequencedSet<Optional<Object>>> values = new HashMap<>();

  private StateSamples(Model model) {
    this.model = model;
  }

  /// Explores a model and samples its states: all of them if the graph is small, otherwise at
  /// regular intervals.
  static StateSamples of(Model model) {
    var graph =
        new Explorer(1)
            .explore(new ClusterSystem(model), List.of(), Limits.NONE, ExploreProgress.NONE);
    var samples = new StateSamples(model);
    int every = Math.max(1, graph.size() / STATES);
    for (int state = 0; state < graph.size(); state += every) {
      var cluster = graph.state(state);
      ComponentOccurrence.in(cluster, place -> samples.add(cluster, place));
    }
    return samples;
  }

  private void add(Cluster cluster, ComponentOccurrence place) {
    var known = values.computeIfAbsent(place.type(), StateSamples::constants);
    if (known.size() < VALUES) {
      known.add(place.value());
    }
    var counts = seen.computeIfAbsent(place.component(), _ -> new HashMap<>());
    if (counts.merge(place.value(), 1, Integer::sum) <= STATES_PER_VALUE) {
      states.computeIfAbsent(place.component(), _ -> new ArrayList<>()).add(cluster);
    }
  }

  private static SequencedSet<Optional<Object>> constants(Type type) {
    var constants = new LinkedHashSet<Optional<Object>>();
    if (type instanceof Class<?> named && named.isEnum()) {
      for (var constant : named.getEnumConstants()) {
        constants.add(Optional.of(constant));
      }
    }
    return constants;
  }

  Model model() {
    return model;
  }

  /// Returns sampled states that contain this state component. Only a few states are kept for each
  /// value of the component, so that its rare values are well represented.
  List<Cluster> having(String component) {
    return states.getOrDefault(component, List.of());
  }

  /// Returns the values seen in the sampled states, in any state component whose declared type is
  /// `type`. An empty `Optional` stands for null.
  List<Optional<Object>> values(Type type) {
    return List.copyOf(values.getOrDefault(type, new LinkedHashSet<>()));
  }
}
