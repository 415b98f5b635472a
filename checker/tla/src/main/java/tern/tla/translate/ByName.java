package tern.tla.translate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vavr.collection.Multimap;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.SameGraph;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Fn;
import tern.checker.value.SetOf;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.engine.Internal;
import tern.engine.reflect.RecordType;
import tern.engine.reflect.ValueType;
import tern.harness.Address;
import tern.harness.SpecTag;
import tern.harness.World;
import tern.tla.trace.Fields;

/// A [Translation] for a protocol whose Java names equal the names in its spec.
///
/// | Java | TLA+ |
/// |---|---|
/// | record | record with the same fields |
/// | record that a sealed interface permits | record with an extra field `type`, its [#tag], unless it has such a component |
/// | enum constant, string | string |
/// | int, boolean | integer, boolean |
/// | long, short, byte, `BigInteger` | integer, if the value fits in TLC's 32 bits |
/// | a container of the JDK or of vavr | function, set or sequence; see [ContainerKind] |
///
/// A state must be a record with one component for each variable of the spec, or a map from their
/// names. An event must be a record with the name and the parameters of an action, or an enum
/// constant for an action without parameters.
///
/// [SameGraph] also infers from the spec's values that a record is a tuple there, that it stands
/// for its one component, or that its tag has another field or text.
///
/// Traces, `--json` and predicates also accept the values that a spec cannot have:
///
/// | Java | in a trace |
/// |---|---|
/// | a number that is fractional or exceeds 32 bits | its text, which a predicate compares as a number |
/// | `null` | `{"null": true}` |
/// | another value that TLA+ does not have | its `toString` |
/// | a record of a sealed interface | a record whose field `type` has its tag. In a trace, but not in a predicate, the tag replaces a component of that name. |
/// | a state that is not a record, or is one of several records | the variable `state` |
/// | an action whose names are not TLA+ identifiers | the action `_`, with the parameters `action` and `params` |
public final class ByName<S, E> implements Translation<S, E> {
  /// The fields of a value of one of Quint's sum types.
  private static final List<Value> VARIANT = List.of(Value.of("tag"), Value.of("value"));

  private final Mode mode;

  /// The layout of each record class that has been translated.
  private final Map<Class<?>, RecordLayout> layouts;

  /// The record with a plain layout that each component has held, if its type allows several.
  private final Map<Method, Class<?>> plainClasses = new ConcurrentHashMap<>();

  /// The kinds of part in which the translations so far have lost information; see [#merged].
  private final Set<String> merged = ConcurrentHashMap.newKeySet();

  /// The names of the user's classes whose objects have been translated by their `toString`.
  final Set<String> takenAsText = ConcurrentHashMap.newKeySet();

  private final Consumer<Object> observer;

  /// Null unless this translation remembers its results.
  private final @Nullable KnownValues known;

  /// The variants of the translation. They differ in how they choose the [RecordLayout] of a class,
  /// and in whether they are *total*: whether they accept the values that TLA+ does not have.
  private enum Mode {
    /// Not total; uses [RecordLayout#standard].
    STRICT,
    /// Not total; uses [RecordLayout#ofConstants].
    OF_CONSTANTS,
    /// Not total; infers layouts from the spec's values.
    STRICT_INFERRING,
    /// Total; uses [RecordLayout#ofTraces].
    TOTAL,
    /// Total; infers layouts, and Quint's variants, from the spec's values.
    TOTAL_INFERRING,
    /// Total; uses [RecordLayout#standard].
    OF_PREDICATES,
    /// Total; uses [RecordLayout#ofDiffs].
    OF_DIFFS;

    /// Whether the values that TLA+ does not have are accepted.
    boolean isTotal() {
      return this != STRICT && this != OF_CONSTANTS && this != STRICT_INFERRING;
    }
  }

  /// Gives the spec's values that correspond to each component of a record.
  @FunctionalInterface
  private interface ComponentSamples {
    SpecSamples of(String name, int index);
  }

  /// Creates a translation that rejects the values that TLA+ does not have.
  public ByName() {
    this(Mode.STRICT);
  }

  private ByName(Mode mode) {
    this(mode, new ConcurrentHashMap<>(), /* observer= */ _ -> {});
  }

  private ByName(Mode mode, Map<Class<?>, RecordLayout> layouts, Consumer<Object> observer) {
    this.mode = mode;
    this.layouts = layouts;
    this.observer = observer;
    this.known = mode == Mode.STRICT_INFERRING ? new KnownValues() : null;
  }

  /// Returns a translation in which the spec's values decide the [RecordLayout] of each record
  /// class. It rejects the values that TLA+ does not have. It remembers the values of immutable
  /// objects, and so is not thread-safe.
  public static ByName<Object, Object> strictInferring() {
    return new ByName<>(Mode.STRICT_INFERRING);
  }

  /// Returns a translation for a configuration, which cannot have records: `Id("a")` is `"a"`.
  static ByName<Object, Object> ofConstants() {
    return new ByName<>(Mode.OF_CONSTANTS);
  }

  /// Returns a translation that accepts every value, and adds the layouts that it infers to
  /// `layouts`.
  static ByName<Object, Object> totalInferring(Map<Class<?>, RecordLayout> layouts) {
    return new ByName<>(Mode.TOTAL_INFERRING, layouts, /* observer= */ _ -> {});
  }

  /// Returns a translation that accepts every value, for traces. Null becomes `[null |-> TRUE]`.
  /// Any other value that TLA+ does not have, such as a `double` or a large `long`, becomes its
  /// text.
  @Internal
  public static ByName<Object, Object> total() {
    return new ByName<>(Mode.TOTAL);
  }

  /// Returns a translation as [#total] does, but in which a tag never replaces a component.
  @Internal
  public static ByName<Object, Object> ofPredicates() {
    return new ByName<>(Mode.OF_PREDICATES);
  }

  /// Returns a translation as [#total] does, but which keeps all components, and tags every record
  /// that is one of several alternatives.
  @Internal
  public static ByName<Object, Object> ofDiffs() {
    return new ByName<>(Mode.OF_DIFFS);
  }

  /// Returns this translation, which also passes each string and enum constant to `observer`, and
  /// the value of each map.
  @Internal
  public ByName<S, E> observedBy(Consumer<Object> observer) {
    return new ByName<>(mode, layouts, observer);
  }

  /// Returns a translation of states that accepts every value, as [#total] does. Its second
  /// argument is a state of the spec, which shows how records are written.
  @Internal
  public static BiFunction<Object, Value, Value> inferringFromSample() {
    var names = new ByName<>(Mode.TOTAL_INFERRING);
    return (state, sample) -> names.state(state, () -> Stream.of(sample));
  }

  /// Returns the tag of a record class: its [SpecTag], or else its simple name.
  @Internal
  public static String tag(Class<?> type) {
    var tag = type.getAnnotation(SpecTag.class);
    return tag == null ? type.getSimpleName() : tag.value();
  }

  @Override
  public Value state(S state) {
    return state(state, SpecSamples.NONE);
  }

  /// Translates a state, with the spec's `states` as samples for its variables.
  public Value state(@Nullable Object state, SpecSamples states) {
    return switch (state) {
      case Record variables -> Value.record(fields(variables, samplesOfFields(states)));
      case World<?> world -> value(world, states);
      case io.vavr.collection.Map<?, ?> variables -> state(variables.toJavaMap(), states);
      case Map<?, ?> variables
          when variables.keySet().stream().allMatch(String.class::isInstance) ->
          function(variables, states);
      case null, default ->
          throw new IllegalArgumentException(
              "a state must be a record with one component for each variable of the spec, not "
                  + typeName(state));
    };
  }

  private static ComponentSamples samplesOfFields(SpecSamples records) {
    return (name, index) ->
        records.parts(it -> Fields.isFunction(it) ? Fields.get(it, name).stream() : Stream.empty());
  }

  @Override
  public ActionCall action(E event) {
    return action(event, Stream::empty);
  }

  /// Translates an event, with the spec's `calls` as samples for its parameters.
  ActionCall action(@Nullable Object event, Supplier<Stream<ActionCall>> calls) {
    return switch (event) {
      case Record call -> {
        var name = call.getClass().getSimpleName();
        ComponentSamples parameters = (component, index) -> samplesOfParameter(calls, name, index);
        yield new ActionCall(name, components(call, parameters));
      }
      case Enum<?> constant -> new ActionCall(constant.toString(), List.of());
      case null, default ->
          throw new IllegalArgumentException(
              "an event must be a record or an enum constant named after an action, not "
                  + typeName(event));
    };
  }

  /// Returns the values that the spec's calls of an action have for the parameter at `index`.
  private static SpecSamples samplesOfParameter(
      Supplier<Stream<ActionCall>> calls, String action, int index) {
    return () ->
        calls
            .get()
            .filter(it -> it.name().equals(action) && it.parameters().size() > index)
            .map(it -> it.parameters().get(index));
  }

  /// Returns an example of each layout that has been inferred, sorted.
  List<String> inferred() {
    return layouts.entrySet().stream()
        .filter(it -> !it.getValue().equals(RecordLayout.standard(it.getKey())))
        .map(it -> it.getValue().describe(it.getKey()))
        .sorted()
        .toList();
  }

  private static String typeName(@Nullable Object object) {
    return object == null ? "null" : object.getClass().getSimpleName();
  }

  /// Translates a value as the table of [ByName] describes.
  public Value value(@Nullable Object object) {
    return value(object, SpecSamples.NONE);
  }

  /// Translates a value. `samples` are the spec's values at the same place in a state or action.
  public Value value(@Nullable Object object, SpecSamples samples) {
    if (object instanceof String || object instanceof Enum) {
      observer.accept(object);
    }
    return known == null || object == null || ValueType.isAtom(object)
        ? translate(object, samples)
        : known.get(object, () -> translate(object, samples));
  }

  private Value translate(@Nullable Object object, SpecSamples samples) {
    return switch (object) {
      case Boolean truth -> Value.of(truth.booleanValue());
      case Integer number -> Value.of(number.intValue());
      case Long number when number == number.intValue() -> Value.of(number.intValue());
      case Number number
          when isOtherInteger(number)
              && new BigInteger(number.toString()).bitLength() < Integer.SIZE ->
          Value.of(number.intValue());
      case String text -> mode.isTotal() ? encodable(text) : Value.of(text);
      case Enum<?> constant -> constant(Value.of(constant.toString()), samples);
      case Address address -> Value.of(address.toString());
      case World<?> world -> {
        noteUnstable(); // the engine may reuse it for another state
        yield function(world.variables(), samples);
      }
      case Record record -> record(record, samples);
      case null -> withoutTlaValue(null);
      default -> container(object, samples);
    };
  }

  private void noteUnstable() {
    if (known != null) {
      known.noteUnstable();
    }
  }

  /// Translates an object as its row in the table of containers says.
  private Value container(Object object, SpecSamples samples) {
    var kind = ContainerKind.of(object.getClass());
    var type = ValueType.of(object);
    if (type.container() != null && !type.container().isImmutable()) {
      noteUnstable(); // a user's mapping may fill it again for each state
    }
    boolean isForSpec = !mode.isTotal() || mode == Mode.TOTAL_INFERRING;
    return switch (kind) {
      case OPTION, SET -> set(type.parts(object), samples);
      case FUNCTION ->
          function(
              object instanceof Map<?, ?> map
                  ? map
                  : ((io.vavr.collection.Map<?, ?>) object).toJavaMap(),
              samples);
      case MULTIMAP ->
          isForSpec
              ? container(((Multimap<?, ?>) object).asMap(), samples)
              : sequence(object, samples);
      case HEAP -> mode.isTotal() ? sequence(object, samples) : withoutTlaValue(object);
      case TUPLE, SEQUENCE -> sequence(object, samples);
      case NONE -> withoutTlaValue(object);
    };
  }

  private Value sequence(Object object, SpecSamples samples) {
    var elements = new ArrayList<Value>();
    boolean isTuple = ContainerKind.of(object.getClass()) == ContainerKind.TUPLE;
    var all = samples.elements();
    for (var part : ValueType.of(object).parts(object)) {
      elements.add(value(part, isTuple ? samples.at(Value.of(elements.size() + 1)) : all));
    }
    return Value.tuple(elements);
  }

  /// Translates an enum constant, which Quint writes as a variant without a value.
  private Value constant(Value name, SpecSamples samples) {
    boolean isVariant =
        mode == Mode.TOTAL_INFERRING
            && samples.get().anyMatch(it -> it instanceof Fn fn && fn.keys().equals(VARIANT));
    return isVariant ? Value.record(Map.of("tag", name, "value", Value.tuple())) : name;
  }

  /// Whether an object is an integer of another type than `int`.
  private static boolean isOtherInteger(@Nullable Object object) {
    return object instanceof Long
        || object instanceof Short
        || object instanceof Byte
        || object instanceof BigInteger;
  }

  /// Translates a value that TLA+ does not have.
  private Value withoutTlaValue(@Nullable Object object) {
    if (!mode.isTotal()) {
      throw new Untranslatable(
          isOtherInteger(object)
              ? "cannot translate %s to a TLA+ value: TLC's integers have 32 bits".formatted(object)
              : "cannot translate " + typeName(object) + " to a TLA+ value");
    }
    if (object == null) {
      return ValueJson.NULL;
    }
    if (!object.getClass().getName().startsWith("java.")) {
      takenAsText.add(object.getClass().getSimpleName());
    }
    return encodable(object.toString());
  }

  /// Returns a string without unpaired surrogates, which a JSON key cannot hold.
  private static Value encodable(String text) {
    return Value.of(new String(text.getBytes(UTF_8), UTF_8));
  }

  private List<Value> values(Iterable<?> elements, SpecSamples collections) {
    var samples = collections.elements();
    var values = new ArrayList<Value>();
    for (var element : elements) {
      values.add(value(element, samples));
    }
    return values;
  }

  private Value set(Iterable<?> set, SpecSamples samples) {
    var members = values(set, samples);
    var distinct = SetOf.of(members);
    if (distinct.size() < members.size()) {
      var seen = new HashSet<Value>();
      members.forEach(member -> {
        if (!seen.add(member)) {
          noteMerge("members of a set", member);
        }
      });
    }
    return distinct;
  }

  /// Returns the kinds of part, such as the members of a set, of which two have become one value.
  Set<String> merged() {
    return Set.copyOf(merged);
  }

  /// Records that two parts of a collection have become one value, which only a total translation
  /// accepts.
  private void noteMerge(String parts, Value value) {
    merged.add(parts);
    if (!mode.isTotal()) {
      throw new IllegalArgumentException(
          "two %s are both translated to %s: each needs a value of its own"
              .formatted(parts, value));
    }
  }

  private Value function(Map<?, ?> map, SpecSamples functions) {
    var mappings = new HashMap<Value, Value>();
    map.forEach((key, mapped) -> {
      var argument = value(key, functions.keys());
      var old = mappings.put(argument, value(mapped, functions.at(argument)));
      if (old != null) {
        noteMerge("keys of a map", argument);
      }
    });
    var function = Value.function(mappings);
    observer.accept(function);
    return function;
  }

  private Value record(Record record, SpecSamples samples) {
    var type = record.getClass();
    var layout =
        switch (mode) {
          case STRICT, OF_PREDICATES -> layouts.computeIfAbsent(type, RecordLayout::standard);
          case OF_CONSTANTS -> layouts.computeIfAbsent(type, RecordLayout::ofConstants);
          case TOTAL -> layouts.computeIfAbsent(type, RecordLayout::ofTraces);
          case OF_DIFFS -> layouts.computeIfAbsent(type, RecordLayout::ofDiffs);
          case STRICT_INFERRING, TOTAL_INFERRING -> RecordLayout.infer(type, samples, layouts);
        };
    if (!layouts.containsKey(type)) {
      noteUnstable(); // the layout is provisional
    }
    ComponentSamples componentSamples =
        (name, index) -> samples.parts(it -> layout.component(it, name, index).stream());
    return layout.value(type, components(record, componentSamples));
  }

  /// Returns the components of a record as TLA+ values, by name, in declaration order.
  public Map<String, Value> fields(Record record) {
    return fields(record, (name, index) -> SpecSamples.NONE);
  }

  private Map<String, Value> fields(Record record, ComponentSamples samples) {
    var fields = new LinkedHashMap<String, Value>();
    var parts = components(record, samples).iterator();
    RecordType.of(record.getClass()).names().forEach(name -> fields.put(name, parts.next()));
    return fields;
  }

  /// Translates the components of a record, in declaration order.
  private List<Value> components(Record record, ComponentSamples samples) {
    var parts = new ArrayList<Value>();
    for (var accessor : RecordType.of(record.getClass()).accessors()) {
      var part = RecordType.read(accessor, record);
      try {
        parts.add(value(part, samples.of(accessor.getName(), parts.size())));
      } catch (Untranslatable e) {
        var field = record.getClass().getSimpleName() + "." + accessor.getName();
        throw new IllegalArgumentException(field + ": " + e.getMessage(), e);
      }
      if (part instanceof Record && part.getClass() != accessor.getReturnType()) {
        requireOnePlainClass(accessor, part.getClass());
      }
    }
    return parts;
  }

  /// Throws if a component has held two records that each stand for their one value, since the spec
  /// could not tell them apart.
  private void requireOnePlainClass(Method accessor, Class<?> type) {
    var layout = layouts.get(type);
    var first =
        layout != null && layout.isPlain()
            ? plainClasses.computeIfAbsent(accessor, it -> type)
            : type;
    if (first != type) {
      throw new IllegalArgumentException(
          "%s holds both %s and %s, which the spec cannot tell apart: give them tags, with a sealed interface"
              .formatted(accessor.getName(), first.getSimpleName(), type.getSimpleName()));
    }
  }

  /// The error for a value that TLA+ does not have, before its field is known.
  private static final class Untranslatable extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    Untranslatable(String message) {
      super(message);
    }
  }
}
