package tern.binding.predicate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.spec.SpecMachine;
import tern.checker.value.Fn;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.engine.text.OneLine;
import tern.harness.Address;
import tern.harness.World;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.translate.ByName;

/// A state of a user's class, translated to a TLA+ record when a variable is first read. Not
/// thread-safe.
public final class StateVariables {
  private static final ByName<Object, Object> NAMES = ByName.ofPredicates();

  private final Object state;
  private final @Nullable SpecMachine spec;
  private final List<Object> stringsAndConstants = new ArrayList<>();
  private final Set<Object> maps = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Predicate<String> properties;
  private @Nullable Value value;

  /// An expression that is evaluated in a state. It has no value if a map lacks one of its keys.
  @FunctionalInterface
  interface Term {
    Optional<Value> of(StateVariables view);
  }

  /// Creates a view of a state of `spec`, or of a class if that is null.
  ///
  /// @param properties tests a property by its name
  public StateVariables(Object state, @Nullable SpecMachine spec, Predicate<String> properties) {
    this.spec = spec;
    this.state = state;
    this.properties = properties;
  }

  boolean holds(String property) {
    return properties.test(property);
  }

  /// Whether a part of a variable stands for a Java map, whose keys may come and go. A group of
  /// actors always has the same members.
  boolean isMap(Value part) {
    return maps.contains(part);
  }

  /// Returns a variable for the right side of `\in`. There, the network of actors is the set of its
  /// messages, whatever its kind.
  Value asSet(String name) {
    return state instanceof World<?> world && name.equals("network")
        ? observed().value(Set.copyOf(world.messages()))
        : variable(name);
  }

  private ByName<Object, Object> observed() {
    return NAMES.observedBy(it -> (it instanceof Value ? maps : stringsAndConstants).add(it));
  }

  Value variable(String name) {
    if (spec != null) {
      return spec.value(name, (SpecState) state);
    }
    if (value == null) {
      value = observed().state(state);
      for (var group : groups()) {
        maps.remove(((Fn) value).field(group));
      }
    }
    return ((Fn) value).field(name);
  }

  private List<String> groups() {
    if (!(state instanceof World<?> world)) {
      return List.of();
    }
    return world.variables().entrySet().stream()
        .filter(it -> it.getValue() instanceof Map<?, ?> map && hasMemberOf(it.getKey(), map))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean hasMemberOf(String group, Map<?, ?> map) {
    return map.keySet().stream()
        .anyMatch(key -> key instanceof Address address && address.group().equals(group));
  }

  /// Whether the variables contain a Java string with this text.
  boolean hasString(String text) {
    return stringsAndConstants.contains(text);
  }

  /// Throws if `text` stands for an enum constant, and `other` is a misspelt constant of that enum.
  /// If the enum implements an interface, `other` may belong to another type, so only a wrong case
  /// counts.
  void requireConstant(String text, String other) {
    var types = enumsWith(text);
    var names =
        types.stream()
            .flatMap(it -> Stream.of(it.getEnumConstants()))
            .map(Object::toString)
            .toList();
    if (types.isEmpty() || hasString(text) || names.contains(other)) {
      return;
    }
    boolean isClosed = types.stream().allMatch(it -> it.getInterfaces().length == 0);
    boolean isOfState = hasString(other) || !enumsWith(other).isEmpty();
    var alike = names.stream().filter(other::equalsIgnoreCase).findFirst();
    if ((isClosed && !isOfState) || alike.isPresent()) {
      var hint =
          alike
              .map(", did you mean %s?"::formatted)
              .orElseGet(() -> Suggestions.hint(other, names, "its source lists"));
      throw new UserError(
          "%s has no constant %s%s"
              .formatted(types.getFirst().getSimpleName(), OneLine.name(other), hint));
    }
  }

  /// Returns the types of the state's enum constants that have this text.
  private List<Class<?>> enumsWith(String text) {
    return stringsAndConstants.stream()
        .filter(it -> it instanceof Enum && it.toString().equals(text))
        .<Class<?>>map(it -> ((Enum<?>) it).getDeclaringClass())
        .distinct()
        .toList();
  }
}
