package tern.checker.conform;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vavr.Tuple;
import io.vavr.collection.Traversable;
import io.vavr.control.Option;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;

/// A [Translation] for a protocol whose Java names equal the names in its spec.
///
/// | Java | TLA+ |
/// |---|---|
/// | record | record with the same fields |
/// | record that a sealed interface permits | record with an extra field `type`, its class name |
/// | enum constant, string | string |
/// | int, boolean | integer, boolean |
/// | long, short, byte, `BigInteger` | integer, if the value fits in TLC's 32 bits |
/// | map, set, list (of the JDK or of vavr) | function, set, sequence |
///
/// A state must be a record with one component for each variable of the spec. An event must be a
/// record with the name and the parameters of an action, or an enum constant for an action without
/// parameters.
public final class ByName<S, E> implements Translation<S, E> {
  private final Map<Class<?>, List<Method>> accessors = new ConcurrentHashMap<>();
  private final boolean total;

  /// Creates a translation that rejects the values that TLA+ does not have.
  public ByName() {
    this(false);
  }

  private ByName(boolean total) {
    this.total = total;
  }

  /// Returns a translation that accepts every value, for traces and predicates. An optional value
  /// becomes a set of at most one element, and null becomes `[null |-> TRUE]`. Any other value that
  /// TLA+ does not have, such as a `double` or a large `long`, becomes its text.
  ///
  /// Internal: this method may change with any release.
  public static ByName<Object, Object> total() {
    return new ByName<>(true);
  }

  @Override
  public Value state(S state) {
    if (!(state instanceof Record variables)) {
      throw new IllegalArgumentException(
          "a state must be a record with one component for each variable of the spec, not "
              + named(state));
    }
    return Value.record(fields(variables));
  }

  @Override
  public ActionCall action(E event) {
    return switch (event) {
      case Record call ->
          new ActionCall(call.getClass().getSimpleName(), List.copyOf(fields(call).values()));
      case Enum<?> constant -> new ActionCall(constant.toString(), List.of());
      default ->
          throw new IllegalArgumentException(
              "an event must be a record or an enum constant named after an action, not "
                  + named(event));
    };
  }

  private static String named(@Nullable Object object) {
    return object == null ? "null" : object.getClass().getSimpleName();
  }

  /// Translates a value as the table above describes.
  public Value value(@Nullable Object object) {
    return switch (object) {
      case Boolean truth -> Value.of(truth.booleanValue());
      case Integer number -> Value.of(number.intValue());
      case Number number
          when isWhole(number) && new BigInteger(number.toString()).bitLength() < 32 ->
          Value.of(number.intValue());
      case String text -> total ? encodable(text) : Value.of(text);
      case Enum<?> constant -> Value.of(constant.toString());
      case Record record -> record(record);
      case Map<?, ?> map -> function(map);
      case Set<?> set -> Value.set(values(set));
      case Collection<?> list -> Value.tuple(values(list));
      case io.vavr.collection.Map<?, ?> map -> function(map.toJavaMap());
      case io.vavr.collection.Set<?> set -> Value.set(values(set));
      case Traversable<?> list -> Value.tuple(values(list));
      case null, default -> foreign(object);
    };
  }

  private static boolean isWhole(@Nullable Object object) {
    return object instanceof Long
        || object instanceof Short
        || object instanceof Byte
        || object instanceof BigInteger;
  }

  /// Translates a value that TLA+ does not have.
  private Value foreign(@Nullable Object object) {
    if (!total) {
      throw new IllegalArgumentException(
          isWhole(object)
              ? "cannot translate %s to a TLA+ value: TLC's integers have 32 bits".formatted(object)
              : "cannot translate " + named(object) + " to a TLA+ value");
    }
    return switch (object) {
      case null -> Value.record(Map.of("null", Value.of(true)));
      case Optional<?> optional -> Value.set(values(optional.stream().toList()));
      case Option<?> option -> Value.set(values(option));
      case Tuple tuple -> Value.tuple(values(tuple.toSeq()));
      default -> encodable(object.toString());
    };
  }

  /// Returns a string without unpaired surrogates, which a JSON key cannot hold.
  private static Value encodable(String text) {
    return Value.of(new String(text.getBytes(UTF_8), UTF_8));
  }

  private List<Value> values(Iterable<?> elements) {
    return StreamSupport.stream(elements.spliterator(), false).map(this::value).toList();
  }

  private Value function(Map<?, ?> map) {
    var mappings = new HashMap<Value, Value>();
    map.forEach((key, value) -> mappings.put(value(key), value(value)));
    return Value.function(mappings);
  }

  private Value record(Record record) {
    var fields = fields(record);
    if (Arrays.stream(record.getClass().getInterfaces()).anyMatch(Class::isSealed)) {
      fields.put("type", Value.of(record.getClass().getSimpleName()));
    }
    return Value.record(fields);
  }

  /// Returns the components of a record as TLA+ values, by name, in declaration order.
  public Map<String, Value> fields(Record record) {
    var fields = new LinkedHashMap<String, Value>();
    for (var accessor : accessors.computeIfAbsent(record.getClass(), ByName::accessors)) {
      try {
        fields.put(accessor.getName(), value(accessor.invoke(record)));
      } catch (IllegalAccessException | InvocationTargetException e) {
        throw new IllegalStateException(accessor + " cannot be called", e);
      }
    }
    return fields;
  }

  private static List<Method> accessors(Class<?> type) {
    var accessors = new ArrayList<Method>();
    for (RecordComponent component : Objects.requireNonNull(type.getRecordComponents())) {
      var accessor = component.getAccessor();
      accessor.setAccessible(true); // records in tests are often not public
      accessors.add(accessor);
    }
    return accessors;
  }
}
