package tern.checker.engine.reflect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.reflect.ValueType.Origin;

/// Follows the structure that a value's `equals` compares, in order to hash the value, or to decide
/// whether an equal value can stand in for it.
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
    if (!followsStructure(type, value)) {
      return value.hashCode();
    }
    long hash = 0;
    switch (type.kind()) {
      case RECORD -> {
        hash = type.hashCode();
        for (var field : type.fields()) {
          hash = HashMixer.mix(hash, hash(InstanceFields.read(field, value)));
        }
      }
      case SET -> {
        for (var element : (Set<?>) value) {
          hash += spread(hash(element));
        }
      }
      case LIST -> {
        for (var element : (List<?>) value) {
          hash = HashMixer.mix(hash, hash(element));
        }
      }
      case MAP -> {
        for (var entry : ((Map<?, ?>) value).entrySet()) {
          hash += HashMixer.mix(spread(hash(entry.getKey())), hash(entry.getValue()));
        }
      }
      case OPTIONAL -> hash = hash(((Optional<?>) value).orElse(null));
      default -> hash = value.hashCode();
    }
    return hash;
  }

  private static long spread(long hash) {
    return HashMixer.mix(HashMixer.mix(0, hash), 0);
  }

  /// Whether the kind of a value tells how it is compared. A collection of the user's must have the
  /// hash code that its interface prescribes: a subclass of `ArrayList` may ignore the order.
  private static boolean followsStructure(ValueType type, Object value) {
    return type.origin().isJdk()
        || switch (type.kind()) {
          case SET -> value.hashCode() == sumOfHashCodes((Set<?>) value);
          case LIST -> value.hashCode() == new ArrayList<>((List<?>) value).hashCode();
          case MAP -> value.hashCode() == sumOfHashCodes(((Map<?, ?>) value).entrySet());
          default -> type.isPlainRecord();
        };
  }

  private static int sumOfHashCodes(Set<?> set) {
    return set.stream().mapToInt(it -> it == null ? 0 : it.hashCode()).sum();
  }

  /// Whether an equal value can surely stand in for this one. It cannot if the value may hold more
  /// than `equals` compares: a further field, a comparator, or the order of insertion.
  public static boolean isInterchangeable(@Nullable Object value) {
    if (value == null || ValueType.isAtom(value)) {
      return true;
    }
    var type = ValueType.of(value);
    // A library's class holds only what `equals` compares, unless it keeps the order of insertion.
    boolean isLibraryValue =
        type.origin().isJdk()
            || (type.origin() != Origin.USER && !value.getClass().getName().contains("LinkedHash"));
    return type.byIdentity()
        || switch (type.kind()) {
          case RECORD ->
              (isLibraryValue || type.isPlainRecord()) && areInterchangeable(type.parts(value));
          case LIST, COLLECTION, OPTIONAL ->
              isLibraryValue && areInterchangeable(type.parts(value));
          case SET ->
              isLibraryValue
                  && !keepsOrder((Set<?>) value)
                  && areInterchangeable(type.parts(value));
          case MAP ->
              isLibraryValue
                  && isInterchangeable(((Map<?, ?>) value).keySet())
                  && areInterchangeable(((Map<?, ?>) value).values());
          default -> isLibraryValue;
        };
  }

  private static boolean areInterchangeable(Iterable<?> elements) {
    for (var element : elements) {
      if (!isInterchangeable(element)) {
        return false;
      }
    }
    return true;
  }

  /// Whether a set keeps the order of insertion or of a comparator. Its spliterator tells, even
  /// through a wrapper.
  private static boolean keepsOrder(Collection<?> set) {
    var elements = set.spliterator();
    return elements.hasCharacteristics(Spliterator.SORTED)
        ? elements.getComparator() != null
        : elements.hasCharacteristics(Spliterator.ORDERED) && set.size() > 1;
  }
}
