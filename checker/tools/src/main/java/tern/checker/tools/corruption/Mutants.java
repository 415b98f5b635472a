package tern.checker.tools.corruption;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// A generator of state mutants: reachable states in which one component is replaced by a wrong
/// value.
final class Mutants {
  private final String component;
  private final List<Origin> origins;

  /// A reachable state in which a value is to be replaced by a wrong one.
  ///
  /// @param samples the source of replacement values, sampled from the same model
  /// @param cluster the state, which contains the component under test
  private record Origin(StateSamples samples, Cluster cluster) {}

  /// A state of a model in which one value has been replaced.
  record Mutant(Model model, Cluster cluster) {}

  Mutants(String component, List<StateSamples> samples) {
    this.component = component;
    this.origins =
        samples.stream()
            .flatMap(it -> it.having(component).stream().map(cluster -> new Origin(it, cluster)))
            .toList();
  }

  /// Returns a random reachable state in which the field being tested has been given a wrong value.
  /// Returns null if no wrong value is known, or if the constructor of the enclosing record rejects
  /// the chosen value.
  @Nullable Mutant draw(Random random) {
    if (origins.isEmpty()) {
      return null;
    }
    var origin = origins.get(random.nextInt(origins.size()));
    var places = new ArrayList<ComponentOccurrence>();
    ComponentOccurrence.in(origin.cluster(), places::add);
    places.removeIf(it -> !it.component().equals(component));
    var place = places.get(random.nextInt(places.size()));
    var others = others(place, origin.samples().values(place.type()));
    if (others.isEmpty()) {
      return null;
    }
    try {
      var other = others.get(random.nextInt(others.size()));
      return new Mutant(origin.samples().model(), place.change().apply(other));
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /// Returns the wrong values that could replace the current value at `place`. They are all other
  /// values in `known`, plus a variation of the current value: a boolean is negated, a number is
  /// incremented, and a map or set is emptied.
  private static List<Optional<Object>> others(
      ComponentOccurrence place, List<Optional<Object>> known) {
    var others = new ArrayList<>(known);
    switch (place.value().orElse(null)) {
      case Boolean flag -> others.add(Optional.of(!flag));
      case Integer number -> others.add(Optional.of(number + 1));
      case TreeMap<?, ?> map -> others.add(Optional.of(map.filterKeys(_ -> false)));
      case TreeSet<?> set -> others.add(Optional.of(set.filter(_ -> false)));
      case null, default -> {}
    }
    others.removeIf(place.value()::equals);
    return others;
  }
}
