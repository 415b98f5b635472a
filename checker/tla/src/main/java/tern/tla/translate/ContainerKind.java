package tern.tla.translate;

import io.vavr.collection.Multimap;
import io.vavr.collection.Traversable;
import io.vavr.control.Option;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.Stream;
import tern.checker.value.SetOf;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.engine.Internal;
import tern.engine.reflect.PerClass;
import tern.tla.trace.Fields;

/// The table of the containers that have a TLA+ value. The translation to TLA+, the one for a
/// driver's parameters and the types of predicates all read it. The first row with a supertype of a
/// class applies.
@Internal
public enum ContainerKind {
  /// A set of at most one element.
  OPTION(Optional.class, Option.class),
  /// A sequence with a type for each position.
  TUPLE(io.vavr.Tuple.class),
  /// A function from each key to the set or the sequence of its values.
  MULTIMAP(Multimap.class),
  FUNCTION(Map.class, io.vavr.collection.Map.class),
  SET(Set.class, io.vavr.collection.Set.class),
  /// A queue that lists its elements in the order of its heap, which no spec has.
  HEAP(PriorityQueue.class, PriorityBlockingQueue.class),
  SEQUENCE(Collection.class, Traversable.class),
  /// No container.
  NONE;

  private static final ClassValue<ContainerKind> KINDS =
      PerClass.of(type ->
          Stream.of(values())
              .filter(kind -> kind.supertypes.stream().anyMatch(it -> it.isAssignableFrom(type)))
              .findFirst()
              .orElse(NONE));

  @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
  private final List<Class<?>> supertypes;

  ContainerKind(Class<?>... supertypes) {
    this.supertypes = List.of(supertypes);
  }

  public static ContainerKind of(Class<?> type) {
    return KINDS.get(type);
  }

  /// Whether a container of this kind can have a value.
  boolean admits(Value value) {
    return switch (this) {
      case OPTION -> value instanceof SetOf set && set.size() <= 1;
      case SET -> value instanceof SetOf;
      case TUPLE, SEQUENCE -> value instanceof Tuple;
      case FUNCTION, MULTIMAP -> Fields.isFunction(value);
      case HEAP, NONE -> false;
    };
  }
}
