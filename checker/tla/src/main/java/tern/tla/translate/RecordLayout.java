package tern.tla.translate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.engine.reflect.PerClass;
import tern.engine.reflect.RecordType;
import tern.harness.SpecTag;
import tern.tla.trace.Fields;

/// The way in which a spec writes the values of one Java record class.
///
/// @param tagField the name of the tag's field; unused in a tuple, whose tag is its first element
/// @param tag the text that identifies the class; null if its values have none
record RecordLayout(Shape shape, String tagField, @Nullable String tag) {
  enum Shape {
    RECORD,
    TUPLE,
    /// The value of the only component.
    PLAIN
  }

  private static final String DEFAULT_TAG_FIELD = "type";

  /// The result of [#fieldIndexes] for each class and layout, so that fields are sorted once.
  private static final ClassValue<Map<RecordLayout, Fn>> FIELD_INDEXES =
      PerClass.of(_ -> new ConcurrentHashMap<>());

  private static RecordLayout asRecord(String tagField, @Nullable String tag) {
    return new RecordLayout(Shape.RECORD, tagField, tag);
  }

  private boolean isTuple() {
    return shape == Shape.TUPLE;
  }

  boolean isPlain() {
    return shape == Shape.PLAIN;
  }

  /// Returns the layout that a class has unless the spec shows another.
  static RecordLayout standard(Class<?> type) {
    return ofTraces(type).keepingComponents(type);
  }

  /// Returns the layout that a class has in Tern's own traces, where its tag replaces a component
  /// named `type`.
  static RecordLayout ofTraces(Class<?> type) {
    boolean tagged = type.isAnnotationPresent(SpecTag.class) || !family(type).isEmpty();
    return asRecord(DEFAULT_TAG_FIELD, tagged ? ByName.tag(type) : null);
  }

  /// Returns the layout that a class has in a configuration: its only component, if possible.
  static RecordLayout ofConstants(Class<?> type) {
    return layoutOfSample(type, Value.of(0)).orElseGet(() -> standard(type));
  }

  /// Returns the layout that a class has in a diff: a record that implements any interface of the
  /// user's has a tag. No component can have the name `class`.
  static RecordLayout ofDiffs(Class<?> type) {
    boolean tagged =
        ofTraces(type).tag != null
            || Stream.of(type.getInterfaces())
                .anyMatch(it -> !it.getName().matches("(java|tern\\.harness|tern\\.engine)\\..*"));
    var field = components(type).contains(DEFAULT_TAG_FIELD) ? "class" : DEFAULT_TAG_FIELD;
    return asRecord(field, tagged ? ByName.tag(type) : null);
  }

  /// Returns this layout, or one without a tag if a component of the class needs the tag's field.
  private RecordLayout keepingComponents(Class<?> type) {
    boolean clashes = !isTuple() && components(type).contains(tagField);
    return clashes ? asRecord(DEFAULT_TAG_FIELD, /* tag= */ null) : this;
  }

  /// Returns the layout of a class that is `known`, or else the only one that fits any of the
  /// `samples`, which becomes known. If there is none, returns a provisional layout with the
  /// class's own tag where the spec has tags.
  ///
  /// @param samples the spec's values at the place where a record of the class has been found
  static RecordLayout infer(Class<?> type, SpecSamples samples, Map<Class<?>, RecordLayout> known) {
    var settled = known.get(type);
    if (settled != null) {
      return settled;
    }
    var fitting =
        samples.get().flatMap(it -> layoutOfSample(type, it).stream()).distinct().toList();
    var layout = choose(type, fitting, known);
    if (fitting.contains(layout)) {
      known.put(type, layout);
    }
    return layout;
  }

  /// Chooses among the layouts of the samples: the standard one, else the only one that meets the
  /// first possible preference, else a provisional one in the style of the spec's other tags.
  private static RecordLayout choose(
      Class<?> type, List<RecordLayout> fitting, Map<Class<?>, RecordLayout> known) {
    var standard = standard(type);
    if (fitting.contains(standard)) {
      return standard;
    }
    var own = ByName.tag(type);
    List<Predicate<RecordLayout>> preferences =
        type.isAnnotationPresent(SpecTag.class)
            ? List.of(it -> own.equals(it.tag))
            : List.of(
                it -> own.equals(it.tag),
                it -> own.equalsIgnoreCase(it.tag),
                it -> !it.isTuple() && it.identifies(type),
                it -> it.identifies(type));
    for (var preference : preferences) {
      var best = fitting.stream().filter(preference).toList();
      if (best.size() == 1) {
        return best.getFirst();
      }
    }
    return Stream.concat(fitting.stream(), family(type).stream().map(known::get))
        .filter(it -> it != null && it.tag != null)
        .map(it -> new RecordLayout(it.shape, it.tagField, own).keepingComponents(type))
        .findFirst()
        .orElse(standard);
  }

  /// Returns the layout under which `sample` has the shape of a record of the class, if any.
  private static Optional<RecordLayout> layoutOfSample(Class<?> type, Value sample) {
    if (mayBePlain(type, sample)) {
      return Optional.of(new RecordLayout(Shape.PLAIN, DEFAULT_TAG_FIELD, /* tag= */ null));
    } else if (!Fields.isFunction(sample)) {
      return Optional.empty();
    }
    var components = components(type);
    boolean isTuple = sample instanceof Tuple;
    var shape = isTuple ? Shape.TUPLE : Shape.RECORD;
    var rest = new TreeMap<>(Fields.mappings(sample));
    int surplus = rest.size() - components.size();
    int firstPosition = 1 + surplus; // a tuple counts from 1, and ends with the components
    for (int i = 0; i < components.size(); i++) {
      rest.remove(isTuple ? Value.of(firstPosition + i) : Value.of(components.get(i)));
    }
    if (surplus == 0 && rest.isEmpty()) {
      return Optional.of(new RecordLayout(shape, DEFAULT_TAG_FIELD, /* tag= */ null));
    }
    // A single string beside the components is the tag, if the class can have one.
    if (surplus == 1
        && rest.size() == 1
        && ofTraces(type).tag != null
        && rest.firstEntry().getValue() instanceof Str tag) {
      var field = rest.firstKey() instanceof Str name ? name.text() : DEFAULT_TAG_FIELD;
      return Optional.of(new RecordLayout(shape, field, tag.text()));
    }
    return Optional.empty();
  }

  /// Whether a record may stand for its one component. It must not be one of several alternatives,
  /// the sample must be no record with that field, and the component's type must admit the sample.
  private static boolean mayBePlain(Class<?> type, Value sample) {
    var accessors = RecordType.of(type).accessors();
    if (accessors.size() != 1 || ofDiffs(type).tag != null) {
      return false;
    }
    var part = accessors.getFirst().getReturnType();
    var kind = ContainerKind.of(part);
    if (Fields.isFunction(sample)
        && Fields.get(sample, accessors.getFirst().getName()).isPresent()) {
      return false;
    } else if (kind != ContainerKind.NONE) {
      return kind.admits(sample);
    }
    return sample instanceof Fn
        ? part.isRecord() || part.isInterface()
        : !(sample instanceof Tuple || sample instanceof SetOf);
  }

  /// Whether `sample` is a record of the class in this layout, with its tag and all its components.
  boolean fits(Class<?> type, Value sample) {
    return layoutOfSample(type, sample).filter(this::equals).isPresent();
  }

  /// Whether this layout can be that of no other record of the sealed type. So two similar messages
  /// are never taken for each other.
  private boolean identifies(Class<?> type) {
    Function<Class<?>, Object> shape =
        it -> isTuple() ? components(it).size() : Set.copyOf(components(it));
    return family(type).stream()
        .filter(other -> other != type)
        .noneMatch(other ->
            ByName.tag(other).equalsIgnoreCase(tag)
                || (shape.apply(other).equals(shape.apply(type))
                    && !other.isAnnotationPresent(SpecTag.class)));
  }

  private static List<String> components(Class<?> type) {
    return RecordType.of(type).names();
  }

  /// Returns the records of the sealed interfaces that a class implements, directly or not.
  private static Set<Class<?>> family(Class<?> type) {
    var family = new LinkedHashSet<Class<?>>();
    for (var parent : type.getInterfaces()) {
      if (parent.isSealed()) {
        records(parent).forEach(family::add);
        family.addAll(family(parent));
      }
    }
    return family;
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(RecordLayout::records)
        : Stream.<Class<?>>of(type).filter(Class::isRecord);
  }

  /// Returns the value of a record with these components, which are in declaration order.
  Value value(Class<?> type, List<Value> components) {
    if (isPlain()) {
      return components.getFirst();
    }
    var parts = new ArrayList<>(components);
    if (tag != null) {
      parts.add(isTuple() ? 0 : parts.size(), Value.of(tag));
    }
    if (isTuple() || parts.isEmpty()) {
      return Value.tuple(parts);
    }
    var indexes = FIELD_INDEXES.get(type).computeIfAbsent(this, _ -> fieldIndexes(type));
    var fields = new ArrayList<Value>(parts.size());
    for (var index : indexes.values()) {
      fields.add(parts.get(((Int) index).number()));
    }
    return indexes.withValues(fields);
  }

  /// Returns a record that maps each field to the index of its component. The tag comes last.
  private Fn fieldIndexes(Class<?> type) {
    var names = components(type);
    var indexes = new HashMap<String, Value>();
    names.forEach(it -> indexes.put(it, Value.of(indexes.size())));
    if (tag != null) {
      indexes.put(tagField, Value.of(names.size()));
    }
    return (Fn) Value.record(indexes);
  }

  /// Returns the part of a spec's value that corresponds to the component with this name and index.
  Optional<Value> component(Value sample, String name, int index) {
    if (isPlain()) {
      return Optional.of(sample);
    }
    var tagKey = isTuple() ? Value.of(1) : Value.of(tagField);
    if (!Fields.isFunction(sample)
        || (tag != null && !Fields.get(sample, tagKey).equals(Optional.of(Value.of(tag))))) {
      return Optional.empty();
    }
    int firstPosition = tag == null ? 1 : 2; // a tuple counts from 1, and begins with its tag
    return Fields.get(sample, isTuple() ? Value.of(firstPosition + index) : Value.of(name));
  }

  /// Returns an example such as `Prepare is [type |-> "1a", bal |-> bal]`.
  String describe(Class<?> type) {
    if (isPlain()) {
      return type.getSimpleName() + " is only its " + components(type).getFirst();
    }
    var parts = new ArrayList<String>();
    if (tag != null) {
      parts.add(describePart(tagField, Value.of(tag).toString()));
    }
    components(type).forEach(name -> parts.add(describePart(name, name)));
    var inside = String.join(", ", parts);
    return type.getSimpleName() + " is " + (isTuple() ? "<<" + inside + ">>" : "[" + inside + "]");
  }

  private String describePart(String field, String value) {
    return isTuple() ? value : field + " |-> " + value;
  }
}
