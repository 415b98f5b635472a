package tern.tla.translate;

import io.vavr.collection.Traversable;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.engine.Internal;
import tern.engine.reflect.RecordType;
import tern.support.Excerpt;
import tern.tla.trace.Fields;

/// Converts values in both directions between a spec and the methods of a driver, as [ByName]
/// describes. A [Value] stays as it is.
@Internal
public final class JavaValues {
  private static final Pattern INTEGER = Pattern.compile("-?[1-9]\\d*");

  private static final String TAG_ADVICE = " (@tern.harness.SpecTag declares a record's tag)";

  private final Map<Class<?>, RecordLayout> layouts = new ConcurrentHashMap<>();
  private final ByName<Object, Object> names = ByName.totalInferring(layouts);

  /// Returns the TLA+ value of an object.
  ///
  /// @param sample a value of the spec, which shows how the spec writes records
  public Value toSpec(@Nullable Object object, Value sample) {
    return object instanceof Value value ? value : names.value(object, () -> Stream.of(sample));
  }

  /// Returns a sentence for each conversion so far that may have hidden a difference.
  public List<String> doubts() {
    var guesses =
        layouts.entrySet().stream()
            .filter(it -> it.getValue().tag() != null)
            .filter(it -> !ByName.tag(it.getKey()).equalsIgnoreCase(it.getValue().tag()))
            .map(it ->
                "took %s for the tag \"%s\": if that is right, declare it with @SpecTag."
                    .formatted(it.getKey().getSimpleName(), it.getValue().tag()));
    var merges =
        names.merged().stream()
            .map("two %s have the same TLA+ value, and were compared as one."::formatted);
    return Stream.concat(guesses, merges).toList();
  }

  /// Returns a note for each class that has been compared as text, which may explain a difference.
  public List<String> textNotes() {
    return names.takenAsText.stream()
        .sorted()
        .map(
            "(%s is compared by its toString, since it is no record; in Kotlin, use @JvmRecord)"
                ::formatted)
        .toList();
  }

  /// Returns a new object of this type whose TLA+ value is `value`. A record may leave out fields.
  ///
  /// @throws IllegalArgumentException if there is none, or a constructor changes a part
  public Object toJava(Type type, Value value) {
    if (type instanceof WildcardType wildcard) {
      return toJava(wildcard.getUpperBounds()[0], value);
    }
    var raw = rawClass(type);
    if (Value.class.isAssignableFrom(raw) && raw.isInstance(value)) {
      return value;
    }
    IntFunction<Type> typeArgument =
        i -> type instanceof ParameterizedType it ? it.getActualTypeArguments()[i] : Object.class;
    var boxed = raw.isPrimitive() ? MethodType.methodType(raw).wrap().returnType() : raw;
    for (var candidate : candidates(raw, typeArgument, value)) {
      if (boxed.isInstance(candidate)) {
        return candidate;
      }
    }
    throw new IllegalArgumentException(
        Excerpt.of(value.toString())
            + " is no "
            + raw.getSimpleName()
            + (raw.isSealed() && raw.isInterface() ? TAG_ADVICE : ""));
  }

  /// Returns a type without its arguments; `Object` for a type variable.
  private static Class<?> rawClass(Type type) {
    var raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return raw instanceof Class<?> plain ? plain : Object.class;
  }

  /// Returns objects whose TLA+ value is `value`, of which one may be an instance of `raw`.
  private List<Object> candidates(Class<?> raw, IntFunction<Type> typeArgument, Value value) {
    if (raw.isRecord()) {
      return List.of(record(raw, value));
    } else if (raw.isEnum() || (raw.isSealed() && raw.isInterface())) {
      return alternatives(raw, value)
          .filter(it -> toSpec(it, value).equals(value))
          .limit(1)
          .toList();
    }
    return switch (value) {
      case Bool it -> List.of(it.truth());
      case Str it -> raw == String.class ? List.of(it.text()) : texts(it.text());
      case Int it ->
          raw == int.class || raw == Integer.class ? List.of(it.number()) : numbers(it.number());
      default -> container(raw, typeArgument, value).stream().toList();
    };
  }

  /// Returns a string, and the integer for which it stands if that is too large for TLC.
  private static List<Object> texts(String text) {
    var number = INTEGER.matcher(text).matches() ? new BigInteger(text) : BigInteger.ZERO;
    if (number.bitLength() < Integer.SIZE) {
      return List.of(text);
    }
    return number.bitLength() < Long.SIZE
        ? List.of(text, number, number.longValue())
        : List.of(text, number);
  }

  private static List<Object> numbers(int number) {
    return Stream.<Number>of(
            number, (long) number, (short) number, (byte) number, BigInteger.valueOf(number))
        .filter(it -> it.intValue() == number)
        .map(Object.class::cast)
        .toList();
  }

  /// Returns a container with the parts of a set, a sequence or a function, if `raw` can hold them.
  private Optional<Object> container(Class<?> raw, IntFunction<Type> typeArgument, Value value) {
    var kind = ContainerKind.of(raw);
    boolean isGeneral = raw.isAssignableFrom(Collection.class) || raw == Traversable.class;
    if (isGeneral ? value instanceof Fn && raw != Object.class : !kind.admits(value)) {
      return Optional.empty();
    }
    Object parts;
    if (value instanceof Fn || kind == ContainerKind.FUNCTION || kind == ContainerKind.MULTIMAP) {
      var map = new LinkedHashMap<>();
      Fields.mappings(value)
          .forEach((key, it) ->
              map.put(
                  toJava(typeArgument.apply(0), key),
                  kind == ContainerKind.MULTIMAP
                      ? elements(_ -> typeArgument.apply(1), it)
                      : toJava(typeArgument.apply(1), it)));
      requireAll(map.size(), value);
      parts = map;
    } else if (kind != ContainerKind.TUPLE) {
      parts = elements(_ -> typeArgument.apply(0), value);
    } else if (raw.getTypeParameters().length == Fields.parts(value).size()) {
      parts = elements(typeArgument, value);
    } else {
      return Optional.empty();
    }
    var built = ContainerBuilder.build(raw, parts);
    requireUnchanged(raw, parts, built, value);
    return Optional.of(built);
  }

  /// Returns the elements of a set or a sequence, each with the type for its index.
  private Collection<Object> elements(IntFunction<Type> types, Value value) {
    Collection<Object> elements =
        value instanceof SetOf ? new LinkedHashSet<>() : new ArrayList<>();
    Fields.parts(value).forEach(it -> elements.add(toJava(types.apply(elements.size()), it)));
    requireAll(elements.size(), value);
    return elements;
  }

  private static void requireAll(int size, Value value) {
    if (size < Fields.parts(value).size()) {
      throw new IllegalArgumentException(
          "two parts of %s become one Java object".formatted(Excerpt.of(value.toString())));
    }
  }

  /// Throws unless what an object of `owner` was given, and what it holds, have one TLA+ value.
  private void requireUnchanged(Class<?> owner, Object given, @Nullable Object held, Value sample) {
    if (!given.equals(held) && !toSpec(given, sample).equals(toSpec(held, sample))) {
      throw new IllegalArgumentException(
          "%s turns %s into %s"
              .formatted(
                  owner.getSimpleName(),
                  Excerpt.of(sample.toString()),
                  Excerpt.of(toSpec(held, sample).toString())));
    }
  }

  /// Returns the constants of an enum or sealed type, and each of its records whose tag `value`
  /// has.
  private Stream<Object> alternatives(Class<?> type, Value value) {
    if (type.isEnum()) {
      return Arrays.stream(type.getEnumConstants());
    } else if (type.isSealed()) {
      return Stream.of(type.getPermittedSubclasses()).flatMap(it -> alternatives(it, value));
    }
    return type.isRecord()
            && RecordLayout.infer(type, () -> Stream.of(value), layouts).fits(type, value)
        ? Stream.of(record(type, value))
        : Stream.empty();
  }

  private Object record(Class<?> type, Value value) {
    var layout = RecordLayout.infer(type, () -> Stream.of(value), layouts);
    var accessors = RecordType.of(type).accessors();
    var values = new ArrayList<Value>();
    var parts = new ArrayList<>();
    for (var component : accessors) {
      values.add(
          layout
              .component(value, component.getName(), parts.size())
              .orElseThrow(() -> misfit(type, component.getName(), value)));
      parts.add(toJava(component.getGenericReturnType(), values.getLast()));
    }
    var built = RecordType.of(type).rebuild(parts);
    for (int i = 0; i < parts.size(); i++) {
      requireUnchanged(
          type, parts.get(i), RecordType.read(accessors.get(i), (Record) built), values.get(i));
    }
    return built;
  }

  private static IllegalArgumentException misfit(Class<?> record, String component, Value value) {
    var problem =
        Fields.isFunction(value) && Fields.get(value, component).isPresent()
            ? " lacks the tag of " + record.getSimpleName() + TAG_ADVICE
            : " has no field %s for %s".formatted(component, record.getSimpleName());
    return new IllegalArgumentException(Excerpt.of(value.toString()) + problem);
  }
}
