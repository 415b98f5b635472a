package tern.engine.reflect;

import org.jspecify.annotations.Nullable;

/// Follows the structure that a value's `equals` compares, in order to hash the value.
public final class StructuralHash {
  private StructuralHash() {}

  /// Returns a hash that equal values share. `Set.hashCode` and `Map.hashCode` add the hash codes
  /// of their elements, so the subsets of 1 to 20 have only 211 of them. This hash mixes first.
  public static long hash(@Nullable Object value) {
    if (value == null) {
      return 0;
    }
    if (ValueType.isAtom(value)) {
      return value.hashCode();
    }
    var type = ValueType.of(value);
    var container = type.container();
    if (container != null && container.obeysEquality(value)) {
      return ofParts(container, value);
    } else if (!type.comparesFields()) {
      return value.hashCode();
    }
    long hash = type.hashCode();
    for (var field : type.fields()) {
      hash = HashMixer.mix(hash, hash(InstanceFields.read(field, value)));
    }
    return hash;
  }

  private static long ofParts(Container container, Object value) {
    long hash = 0;
    for (var part : container.parts(value)) {
      hash =
          switch (container.equality()) {
            case SEQUENCE, OWN -> HashMixer.mix(hash, hash(part));
            case SET, MAP -> hash + spread(hash(part));
          };
    }
    return hash;
  }

  private static long spread(long hash) {
    return HashMixer.mix(HashMixer.mix(0, hash), 0);
  }
}
