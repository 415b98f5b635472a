package tern.harness;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.reflect.Details;
import tern.checker.engine.reflect.ForeignCollections;
import tern.checker.engine.reflect.PerClass;
import tern.checker.engine.reflect.RecordType;

/// Finds the addresses inside a value that is made of records and of the JDK's lists, sets, maps
/// and optionals, in order to rename them or to hash the value without their names.
final class AddressRenaming {
  /// Whether a class has a field for an address, or for a collection of addresses.
  private static final ClassValue<Boolean> DECLARES_ADDRESS =
      PerClass.of(type ->
          Stream.of(type.getDeclaredFields())
              .filter(it -> !Modifier.isStatic(it.getModifiers()))
              .anyMatch(it -> it.getGenericType().getTypeName().contains(Address.class.getName())));

  private AddressRenaming() {}

  /// Returns the structure of a value as a term whose variables are its addresses.
  static SymmetryTerm term(@Nullable Object value) {
    return switch (value) {
      case null -> SymmetryTerm.constant(0);
      case Address address -> SymmetryTerm.variable(address.node());
      case Enum<?> constant -> SymmetryTerm.constant(constant.name().hashCode());
      case Record record ->
          SymmetryTerm.sequence(
              record.getClass().getName().hashCode(),
              terms(orRefuse(record, () -> RecordType.parts(record))));
      case Map<?, ?> map -> term(map.entrySet());
      case Map.Entry<?, ?> it ->
          SymmetryTerm.sequence(1, List.of(term(it.getKey()), term(it.getValue())));
      case Optional<?> optional -> SymmetryTerm.sequence(2, terms(optional.stream().toList()));
      case Set<?> set -> SymmetryTerm.set(terms(set));
      case Collection<?> elements -> SymmetryTerm.sequence(3, terms(elements));
      default -> SymmetryTerm.constant(requireNoAddress(value).hashCode());
    };
  }

  private static List<SymmetryTerm> terms(Collection<?> values) {
    return values.stream().map(AddressRenaming::term).toList();
  }

  /// Returns a value with each address replaced, or the value itself if that changes nothing.
  @SuppressWarnings("unchecked") // each part is rebuilt with the type that it had
  static <T extends @Nullable Object> T rename(T value, UnaryOperator<Address> renaming) {
    return (T)
        switch (value) {
          case null -> value;
          case Address address -> renaming.apply(address);
          case Record record -> {
            var before = orRefuse(record, () -> RecordType.parts(record));
            var after = rename(before, renaming);
            yield Details.areSame(after, before)
                ? record
                : orRefuse(record, () -> RecordType.of(record.getClass()).rebuild(after));
          }
          case Optional<?> optional -> optional.map(it -> rename(it, renaming));
          case List<?> list -> {
            var renamed = list.stream().map(it -> rename(it, renaming)).toList();
            yield Details.areSame(renamed, list) ? list : renamed;
          }
          case Set<?> set -> renameSet((Set<Object>) set, renaming);
          case Map<?, ?> map -> renameMap((Map<Object, Object>) map, renaming);
          default -> value;
        };
  }

  /// Runs the code of a record, and refuses the protocol if that throws.
  private static <T> T orRefuse(Record record, Supplier<T> call) {
    try {
      return call.get();
    } catch (IllegalStateException e) {
      throw new InvalidProtocolException(
          "symmetry reduction cannot rename the addresses in a %s: %s"
              .formatted(record.getClass().getSimpleName(), e.getCause()),
          "");
    }
  }

  private static Set<Object> renameSet(Set<Object> set, UnaryOperator<Address> renaming) {
    Set<Object> renamed =
        set instanceof SortedSet<Object> it
            ? new TreeSet<>(it.comparator())
            : new LinkedHashSet<>();
    set.forEach(element -> renamed.add(rename(element, renaming)));
    var kept = Details.isShuffled(set) ? Set.copyOf(renamed) : renamed;
    return Details.areSame(kept, set) ? set : kept;
  }

  private static Map<Object, Object> renameMap(
      Map<Object, Object> map, UnaryOperator<Address> renaming) {
    Map<Object, Object> renamed =
        map instanceof SortedMap<Object, Object> it
            ? new TreeMap<>(it.comparator())
            : new LinkedHashMap<>();
    map.forEach((key, value) -> renamed.put(rename(key, renaming), rename(value, renaming)));
    var kept = Details.isShuffled(map) ? Map.copyOf(renamed) : renamed;
    return Details.areSame(kept, map) ? map : kept;
  }

  /// Returns a value that cannot be rebuilt, unless it is seen to hold an address.
  private static Object requireNoAddress(Object value) {
    var contents = ForeignCollections.toJdk(value);
    if (value.equals(contents)
        ? DECLARES_ADDRESS.get(value.getClass())
        : term(contents).mentions() != 0) {
      throw new InvalidProtocolException(
          "symmetry reduction cannot rename the addresses in a " + value.getClass().getName(),
          "keep addresses in records and in the JDK's lists, sets and maps");
    }
    return value;
  }
}
