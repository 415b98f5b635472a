package tern.checker.engine.reflect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject;
import tern.checker.engine.reflect.ValueType.Origin;

/// Functions of a user's value that follow the structure which its `equals` compares.
public final class StructuralHash {
  private StructuralHash() {}

  /// Returns a hash that equal values share. `Set.hashCode` and `Map.hashCode` add the hash codes
  /// of their elements, so the subsets of 1 to 20 have only 211 of them. This hash mixes first.
  public static long hash(@Nullable Object value) {
    if (value == null || ValueType.isAtom(value)) {
      return value == null ? 0 : value.hashCode();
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
          hash = Subject.mix(hash, hash(InstanceFields.read(field, value)));
        }
      }
      case SET -> {
        for (var element : (Set<?>) value) {
          hash += spread(hash(element));
        }
      }
      case LIST -> {
        for (var element : (List<?>) value) {
          hash = Subject.mix(hash, hash(element));
        }
      }
      case MAP -> {
        for (var entry : ((Map<?, ?>) value).entrySet()) {
          hash += Subject.mix(spread(hash(entry.getKey())), hash(entry.getValue()));
        }
      }
      case OPTIONAL -> hash = hash(((Optional<?>) value).orElse(null));
      default -> hash = value.hashCode();
    }
    return hash;
  }

  private static long spread(long hash) {
    return Subject.mix(Subject.mix(0, hash), 0);
  }

  /// Whether the kind of a value tells how it is compared. A collection of the user's must have the
  /// hash code that its interface prescribes: a subclass of `ArrayList` may ignore the order.
  private static boolean followsStructure(ValueType type, Object value) {
    return type.origin().isJdk()
        || switch (type.kind()) {
          case SET -> value.hashCode() == sum((Set<?>) value);
          case LIST -> value.hashCode() == new ArrayList<>((List<?>) value).hashCode();
          case MAP -> value.hashCode() == sum(((Map<?, ?>) value).entrySet());
          default -> type.isPlainRecord();
        };
  }

  private static int sum(Set<?> set) {
    return set.stream().mapToInt(it -> it == null ? 0 : it.hashCode()).sum();
  }

  /// Whether an equal value can surely stand in for this one. It cannot if the value may hold more
  /// than `equals` compares: a further field, a comparator, or the order of insertion.
  public static boolean isInterchangeable(@Nullable Object value) {
    if (value == null || ValueType.isAtom(value)) {
      return true;
    }
    var type = ValueType.of(value);
    boolean known =
        type.origin().isJdk()
            || (type.origin() != Origin.USER && !value.getClass().getName().contains("LinkedHash"));
    return type.byIdentity()
        || switch (type.kind()) {
          case RECORD -> (known || type.isPlainRecord()) && areInterchangeable(type.parts(value));
          case LIST, COLLECTION, OPTIONAL -> known && areInterchangeable(type.parts(value));
          case SET -> known && !keepsOrder((Set<?>) value) && areInterchangeable(type.parts(value));
          case MAP ->
              known
                  && isInterchangeable(((Map<?, ?>) value).keySet())
                  && areInterchangeable(((Map<?, ?>) value).values());
          default -> known;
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
