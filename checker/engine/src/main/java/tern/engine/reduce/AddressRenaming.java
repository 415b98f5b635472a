package tern.engine.reduce;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.reflect.CanonicalMap;
import tern.engine.reflect.CanonicalSet;
import tern.engine.reflect.ComparedFields;
import tern.engine.reflect.PerClass;
import tern.engine.reflect.RecordType;
import tern.engine.reflect.ValueType;
import tern.engine.store.SlowPath;
import tern.engine.system.Mistakes;
import tern.harness.Address;

/// Finds the addresses inside a value that is made of records and of the JDK's lists, sets, maps
/// and optionals, in order to rename them or to hash the value without their names.
final class AddressRenaming {
  /// Whether a class has a field for an address, or for a collection of addresses.
  private static final ClassValue<Boolean> DECLARES_ADDRESS =
      PerClass.of(type ->
          Stream.of(type.getDeclaredFields())
              .filter(it -> !Modifier.isStatic(it.getModifiers()))
              .anyMatch(it -> it.getGenericType().getTypeName().contains(Address.class.getName())));

  private static final Set<String> GUAVA =
      Set.of(
          "com.google.common.collect.ImmutableSet",
          "com.google.common.collect.ImmutableList",
          "com.google.common.collect.ImmutableMap");

  // Arbitrary numbers that tell the terms of different types apart.
  private static final int NULL = 0;
  private static final int ENTRY = 1;
  private static final int OPTIONAL = 2;
  private static final int SEQUENCE = 3;

  private AddressRenaming() {}

  /// Returns the structure of a value as a term whose variables are its addresses.
  static SymmetryTerm term(@Nullable Object value) {
    return switch (value) {
      case null -> SymmetryTerm.constant(NULL);
      case Address address -> SymmetryTerm.variable(address.node());
      case Enum<?> constant -> SymmetryTerm.constant(constant.name().hashCode());
      case Record record -> termOfRecord(record);
      case Map<?, ?> map -> term(map.entrySet());
      case Map.Entry<?, ?> it ->
          SymmetryTerm.sequence(ENTRY, List.of(term(it.getKey()), term(it.getValue())));
      case Optional<?> optional ->
          SymmetryTerm.sequence(OPTIONAL, terms(optional.stream().toList()));
      case Set<?> set -> SymmetryTerm.set(terms(set));
      case Collection<?> elements -> SymmetryTerm.sequence(SEQUENCE, terms(elements));
      default ->
          value.getClass().isArray()
              ? term(ValueType.elements(requireNoAddress(value)))
              : SymmetryTerm.constant(requireNoAddress(value).hashCode());
    };
  }

  /// Equal records must have equal terms. So one with its own `equals` stands for its hash code,
  /// or, if it holds an address, for the components that it compares.
  private static SymmetryTerm termOfRecord(Record record) {
    int type = record.getClass().getName().hashCode();
    if (!ComparedFields.isHandWritten(record.getClass())) {
      return SymmetryTerm.sequence(type, terms(orRefuse(record, () -> RecordType.parts(record))));
    }
    var compared = new ArrayList<SymmetryTerm>();
    ValueType.of(record).parts(record).forEach(it -> compared.add(term(it)));
    var term = SymmetryTerm.sequence(type, compared);
    return term.mentions() == 0 ? SymmetryTerm.constant(record.hashCode()) : term;
  }

  private static List<SymmetryTerm> terms(Collection<?> values) {
    var terms = new ArrayList<SymmetryTerm>(values.size());
    values.forEach(it -> terms.add(SlowPath.call(() -> term(it))));
    return terms;
  }

  /// Returns a value with each address replaced, or the value itself if that changes nothing.
  @SuppressWarnings("unchecked") // each part is rebuilt with the type that it had
  static <T extends @Nullable Object> T rename(T value, UnaryOperator<Address> renaming) {
    return (T)
        switch (value) {
          case null -> value;
          case Address address -> renaming.apply(address);
          case Record record ->
              renameParts(
                  record,
                  orRefuse(record, () -> RecordType.parts(record)),
                  renaming,
                  parts -> orRefuse(record, () -> RecordType.of(record.getClass()).rebuild(parts)));
          case Optional<?> it ->
              renameParts(it, it.stream().toList(), renaming, all -> Optional.of(all.getFirst()));
          case Map.Entry<?, ?> it ->
              renameParts(
                  it,
                  Arrays.asList(it.getKey(), it.getValue()),
                  renaming,
                  all -> Map.entry(all.get(0), all.get(1)));
          case Collection<?> it ->
              renameParts(it, it, renaming, all -> asGuava(it, collectionLike(it, all)));
          case Map<?, ?> map -> {
            var parts = new ArrayList<Object>(map.keySet());
            parts.addAll(map.values());
            yield renameParts(
                map, parts, renaming, all -> asGuava(map, mapLike((Map<Object, Object>) map, all)));
          }
          default -> requireNoAddress(value);
        };
  }

  /// Returns a value that is built from the renamed parts, or `whole` if none of them changes.
  @SuppressWarnings("ReferenceEquality") // rename returns an unchanged value itself
  private static Object renameParts(
      Object whole,
      Collection<?> parts,
      UnaryOperator<Address> renaming,
      Function<List<Object>, Object> build) {
    var renamed = new ArrayList<Object>(parts.size());
    boolean changed = false;
    for (var part : parts) {
      renamed.add(SlowPath.call(() -> rename(part, renaming)));
      changed |= renamed.getLast() != part;
    }
    return changed ? build.apply(renamed) : whole;
  }

  /// Runs the code of a record, and refuses the protocol if that throws.
  private static <T> T orRefuse(Record record, Supplier<T> call) {
    try {
      return call.get();
    } catch (IllegalStateException | IllegalArgumentException e) {
      throw Mistakes.withoutRemedy(
          "symmetry reduction cannot rename the addresses in a %s: %s"
              .formatted(
                  record.getClass().getSimpleName(), Objects.requireNonNullElse(e.getCause(), e)));
    }
  }

  /// Returns a rebuilt collection or map as one of Guava's, if the original was an immutable one.
  private static Object asGuava(Object original, Object rebuilt) {
    for (Class<?> type = original.getClass(); type != null; type = type.getSuperclass()) {
      if (GUAVA.contains(type.getName())) {
        try {
          var parameter = rebuilt instanceof Map ? Map.class : Collection.class;
          return type.getMethod("copyOf", parameter).invoke(null, rebuilt);
        } catch (ReflectiveOperationException e) {
          throw cannotRename(original);
        }
      }
    }
    return rebuilt;
  }

  /// Returns a collection of the same kind as `model`, with other elements.
  @SuppressWarnings({"unchecked", "JdkObsolete"}) // the user has chosen the class
  private static Collection<Object> collectionLike(Collection<?> model, List<Object> elements) {
    return switch (model) {
      case SortedSet<?> it -> {
        var sorted = new TreeSet<>(((SortedSet<Object>) it).comparator());
        sorted.addAll(elements);
        yield sorted;
      }
      case Set<?> it ->
          hasOwnOrder(it) ? new LinkedHashSet<>(elements) : CanonicalSet.copyOf(elements);
      case ArrayList<?> it -> elements;
      case LinkedList<?> it -> new LinkedList<>(elements);
      case ArrayDeque<?> it -> new ArrayDeque<>(elements);
      case List<?> it -> elements.stream().toList();
      default -> throw cannotRename(model);
    };
  }

  /// Returns a map of the same kind as `model`. The list has its keys, and then its values.
  @SuppressWarnings({"unchecked", "rawtypes"}) // renaming keeps the keys of an EnumMap
  private static Map<Object, Object> mapLike(Map<Object, Object> model, List<Object> parts) {
    Map<Object, Object> map =
        switch (model) {
          case SortedMap<Object, Object> it -> new TreeMap<>(it.comparator());
          case EnumMap it -> it.clone();
          default -> new LinkedHashMap<>();
        };
    for (int i = 0; i < model.size(); i++) {
      map.put(parts.get(i), parts.get(model.size() + i));
    }
    return hasOwnOrder(model) ? map : CanonicalMap.copyOf(map);
  }

  private static boolean hasOwnOrder(Object collection) {
    return Objects.requireNonNull(ValueType.of(collection).container()).hasOwnOrder();
  }

  /// Returns a value that cannot be rebuilt, unless it is seen to hold an address.
  private static Object requireNoAddress(Object value) {
    var type = ValueType.of(value);
    boolean holdsAddress = DECLARES_ADDRESS.get(value.getClass());
    if (!type.byIdentity()
        || value instanceof Object[]) { // the fields of any other object may form a cycle
      for (var part : type.parts(value)) {
        holdsAddress |= term(part).mentions() != 0;
      }
    }
    if (holdsAddress) {
      throw cannotRename(value);
    }
    return value;
  }

  private static InvalidProtocolException cannotRename(Object value) {
    return new InvalidProtocolException(
        "symmetry reduction cannot rename the addresses in a " + value.getClass().getName(),
        "keep addresses in records and in the lists, sets and maps of the JDK or Guava");
  }
}
