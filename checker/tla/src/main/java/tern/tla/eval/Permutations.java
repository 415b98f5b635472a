package tern.tla.eval;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// The group of permutations of model values that the set of a `SYMMETRY` generates. So
/// `Permutations(A) \cup Permutations(B)` also permutes both sets at once. Immutable.
public final class Permutations {
  /// The index of the permutation that changes nothing.
  static final int IDENTITY = 0;

  /// Each permutation, as the images of the model values that it moves.
  private final List<Map<Val, Val>> all = new ArrayList<>(List.of(Map.of()));

  private Permutations() {}

  /// Returns the group that has only the identity.
  public static Permutations none() {
    return new Permutations();
  }

  /// Returns the group that a value of the pool generates. Empty unless the value is a set of
  /// permutations of model values.
  public static Optional<Permutations> generatedBy(Val value) {
    if (!(value instanceof SetVal set)) {
      return Optional.empty();
    }
    var group = new Permutations();
    var known = new HashSet<>(group.all);
    var generators = new ArrayList<Map<Val, Val>>();
    for (int i = 0; i < set.size(); i++) {
      var permutation = read(set.get(i));
      if (permutation.isEmpty()) {
        return Optional.empty();
      } else if (!known.contains(permutation.get())) {
        generators.add(permutation.get());
        group.close(generators, known);
      }
    }
    return Optional.of(group);
  }

  private static Optional<Map<Val, Val>> read(Val value) {
    if (!(value instanceof FunVal function)) {
      return Optional.empty();
    }
    var images = new HashMap<Val, Val>(); // equal model values are one object
    for (int i = 0; i < function.size(); i++) {
      images.put(function.keys().get(i), function.result(i));
    }
    boolean permutes =
        images.keySet().equals(Set.copyOf(images.values()))
            && images.keySet().stream()
                .allMatch(it -> it instanceof Atom atom && atom.kind() == Atom.Kind.MODEL_VALUE);
    return permutes ? Optional.of(withoutFixedPoints(images)) : Optional.empty();
  }

  /// Adds each product of a member and a generator, until there is no new one.
  private void close(List<Map<Val, Val>> generators, Set<Map<Val, Val>> known) {
    for (int i = 0; i < all.size(); i++) {
      for (var generator : generators) {
        var product = new HashMap<>(generator);
        all.get(i).forEach((from, to) -> product.put(from, generator.getOrDefault(to, to)));
        if (known.add(withoutFixedPoints(product))) {
          all.add(product);
        }
      }
    }
  }

  private static Map<Val, Val> withoutFixedPoints(Map<Val, Val> images) {
    images.entrySet().removeIf(it -> it.getKey().equals(it.getValue()));
    return images;
  }

  public int count() {
    return all.size();
  }

  Val image(int permutation, Atom atom) {
    return switch (atom.kind()) {
      case MODEL_VALUE -> all.get(permutation).getOrDefault(atom, atom);
      case OPAQUE -> throw new Undefined("a value whose parts have no order");
      default -> atom;
    };
  }
}
