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

/// Functions of a user's value that follow the structure which its `equals` compares.
public final class StructuralHash {
  /// The rule by which the instances of a class are equal.
  private enum Equality {
    FIELDS,
    SET,
    LIST,
    MAP,
    OPTIONAL,
    UNKNOWN
  }

  private record Rule(Equality equality, ValueType type, boolean ofJdk) {}

  private static final ClassValue<Rule> RULES =
      new ClassValue<>() {
        @Override
        protected Rule computeValue(Class<?> type) {
          return new Rule(
              equality(type), ValueType.ofClass(type), type.getName().startsWith("java."));
        }
      };

  private StructuralHash() {}

  private static Equality equality(Class<?> type) {
    if (Set.class.isAssignableFrom(type)) {
      return Equality.SET;
    } else if (List.class.isAssignableFrom(type)) {
      return Equality.LIST;
    } else if (Map.class.isAssignableFrom(type)) {
      return Equality.MAP;
    } else if (type == Optional.class) {
      return Equality.OPTIONAL;
    }
    return ValueType.ofClass(type).isPlainRecord() ? Equality.FIELDS : Equality.UNKNOWN;
  }

  /// Returns a hash that equal values share. `Set.hashCode` and `Map.hashCode` add the hash codes
  /// of their elements, so the subsets of 1 to 20 have only 211 of them. This hash mixes first.
  public static long hash(@Nullable Object value) {
    if (value == null || ValueType.isAtom(value)) {
      return value == null ? 0 : value.hashCode();
    }
    var rule = RULES.get(value.getClass());
    long hash = 0;
    switch (rule.ofJdk || keepsContract(rule, value) ? rule.equality : Equality.UNKNOWN) {
      case FIELDS -> {
        hash = rule.type.hashCode();
        for (var field : rule.type.fields()) {
          hash = Subject.mix(hash, hash(ValueType.read(field, value)));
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
      case UNKNOWN -> hash = value.hashCode();
    }
    return hash;
  }

  private static long spread(long hash) {
    return Subject.mix(Subject.mix(0, hash), 0);
  }

  /// Whether a value has the hash code that its interface prescribes. A subclass of `ArrayList`
  /// that ignores the order does not, and is not compared like other lists.
  private static boolean keepsContract(Rule rule, Object value) {
    return switch (rule.equality) {
      case SET -> value.hashCode() == sum((Set<?>) value);
      case LIST -> value.hashCode() == new ArrayList<>((List<?>) value).hashCode();
      case MAP -> value.hashCode() == sum(((Map<?, ?>) value).entrySet());
      default -> true;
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
    var rule = RULES.get(value.getClass());
    var name = value.getClass().getName();
    boolean known = rule.ofJdk || (name.startsWith("io.vavr.") && !name.contains("LinkedHash"));
    return rule.type.byIdentity()
        || switch (rule.type.kind()) {
          case RECORD ->
              (known || rule.type.isPlainRecord())
                  && rule.type.fields().stream()
                      .allMatch(field -> isInterchangeable(ValueType.read(field, value)));
          case ELEMENTS ->
              known
                  && !(value instanceof Set<?> set && keepsOrder(set))
                  && areInterchangeable((Iterable<?>) value);
          case MAP ->
              known
                  && isInterchangeable(((Map<?, ?>) value).keySet())
                  && areInterchangeable(((Map<?, ?>) value).values());
          case OPTIONAL -> isInterchangeable(((Optional<?>) value).orElse(null));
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
