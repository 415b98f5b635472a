package tern.checker.mutation;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Reachable states in which one component has another value.
final class Mutants {
  private final String component;
  private final List<Origin> origins;

  /// A state in which the component has a value.
  private record Origin(Samples samples, Cluster cluster) {}

  /// A state that is wrong in one place.
  record Mutant(Model model, Cluster cluster) {}

  Mutants(String component, List<Samples> samples) {
    this.component = component;
    this.origins =
        samples.stream()
            .flatMap(it -> it.having(component).stream().map(cluster -> new Origin(it, cluster)))
            .toList();
  }

  /// Another one; null if there is no other value, or the record refuses it.
  @Nullable Mutant draw(Random random) {
    if (origins.isEmpty()) {
      return null;
    }
    var origin = origins.get(random.nextInt(origins.size()));
    var places = new ArrayList<Place>();
    Place.in(
        origin.cluster(),
        place -> {
          if (place.component().equals(component)) {
            places.add(place);
          }
        });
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

  /// What such components are elsewhere in the model; for a number or a flag what is next to it,
  /// and for a map or a set the empty one.
  private static List<Optional<Object>> others(Place place, List<Optional<Object>> known) {
    var others = new ArrayList<>(known);
    place
        .value()
        .ifPresent(value -> {
          switch (value) {
            case Boolean flag -> others.add(Optional.of(!flag));
            case Integer number -> others.add(Optional.of(number + 1));
            case TreeMap<?, ?> map -> others.add(Optional.of(map.filterKeys(_ -> false)));
            case TreeSet<?> set -> others.add(Optional.of(set.filter(_ -> false)));
            default -> {}
          }
        });
    others.removeIf(place.value()::equals);
    return others;
  }
}
