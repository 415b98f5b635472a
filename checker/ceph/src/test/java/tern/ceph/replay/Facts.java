package tern.ceph.replay;

import io.vavr.Tuple2;
import io.vavr.collection.Traversable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.KernelReflection;

/// The facts about a value and all its parts, such as "some rank has an export in `WARNING`".
///
/// A fact is a place in a state, and the [#form] of a value at that place. The elements of a
/// collection share one place, so a fact names no rank or directory, and suits every model.
///
/// @param fact the fact about the value itself
/// @param numbers the numbers of that fact and of those about the parts
record Facts(@Nullable Object value, Fact fact, List<Facts> parts, BitSet numbers) {
  /// A node in the tree of the facts that have occurred.
  static final class Fact {
    private record Key(int component, Object form) {}

    private final Map<Key, Fact> below = new HashMap<>();
    private final List<Fact> all;
    private final int number;

    /// Creates the root of a tree.
    Fact() {
      this(new ArrayList<>());
    }

    private Fact(List<Fact> all) {
      this.all = all;
      this.number = all.size();
      all.add(this);
    }

    private Fact about(int component, @Nullable Object part) {
      return below.computeIfAbsent(new Key(component, form(part)), _ -> new Fact(all));
    }
  }

  /// Returns the facts about a value, and adds those that are new to the tree of `root`.
  static Facts of(Object value, Fact root) {
    return of(value, root, List.of());
  }

  /// Returns the facts about the value that replaces this one. Only new objects are inspected.
  Facts after(Object next) {
    return of(next, fact, parts);
  }

  @SuppressWarnings("ReferenceEquality") // a step shares the objects that it does not replace
  private static Facts of(@Nullable Object value, Fact fact, List<Facts> formerParts) {
    var parts = new ArrayList<Facts>();
    var numbers = new BitSet();
    for (var part : parts(value)) {
      int i = parts.size();
      var former = i < formerParts.size() ? formerParts.get(i) : null;
      var facts =
          former != null && former.value == part
              ? former
              : ofPart(part, fact.about(value instanceof Record ? i : 0, part), former);
      parts.add(facts);
      numbers.or(facts.numbers);
    }
    numbers.set(fact.number);
    return new Facts(value, fact, parts, numbers);
  }

  private static Facts ofPart(@Nullable Object part, Fact fact, @Nullable Facts former) {
    return of(part, fact, former != null && former.fact == fact ? former.parts : List.of());
  }

  /// Returns the components of a record, the values of a map, or the elements of a collection.
  private static List<@Nullable Object> parts(@Nullable Object value) {
    var parts = new ArrayList<@Nullable Object>();
    if (value instanceof Record) {
      for (var component : KernelReflection.parts(value.getClass()).components()) {
        parts.add(component.accessor().apply(value));
      }
    } else if (value instanceof Iterable<?> elements) {
      elements.forEach(it -> parts.add(it instanceof Tuple2<?, ?> entry ? entry._2 : it));
    }
    return parts;
  }

  /// Returns the little that a fact says about a value: a constant, a sign, a small size or a type.
  private static Object form(@Nullable Object value) {
    return switch (value) {
      case null -> Void.class;
      case Boolean _, Enum<?> _ -> value;
      case Integer number -> Integer.signum(number);
      case Traversable<?> elements -> Math.min(elements.size(), 2);
      default -> value.getClass();
    };
  }
}
