package tern.checker.engine.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The structure of a class that occurs in a user's states, messages or events: which parts its
/// instances have, and whether they can be modified.
public final class ValueType {
  private static final ClassValue<ValueType> TYPES =
      new ClassValue<>() {
        @Override
        protected ValueType computeValue(Class<?> type) {
          return new ValueType(type);
        }
      };

  private static final Set<Class<?>> ATOMS =
      Set.of(Integer.class, String.class, Boolean.class, Long.class, Character.class);
  private static final Set<Class<?>> CONTAINERS =
      Set.of(Set.class, List.class, Map.class, Optional.class);

  private static final Class<?>[] COMMON =
      Stream.of(Set.of(), Map.of(), List.of(), Set.of(0), List.of(0))
          .map(Object::getClass)
          .toArray(Class<?>[]::new);

  /// The way in which the parts of an instance are read.
  enum Kind {
    /// A record, or one of vavr's tuples and options: fields that never change.
    RECORD,
    /// A collection of the JDK or of vavr.
    ELEMENTS,
    MAP,
    OPTIONAL,
    ARRAY,
    /// Any other class whose fields can be read.
    OBJECT,
    /// A class whose fields cannot be read, such as `BitSet` or `StringBuilder`.
    OPAQUE
  }

  private final Kind kind;
  private final boolean byIdentity;
  private final boolean unmodifiable;
  private final boolean plainRecord;
  private final boolean ignoresOrder;
  private final boolean shuffled;
  private final List<Field> fields;

  /// The fields that may hold [Details]: all but a cached hash, and constants that `equals` reads.
  final FieldReader[] all;

  /// The fields whose declared type allows a modifiable value at any depth.
  final FieldReader[] open;

  /// The fields that are declared as containers of constants, such as `Set<Integer>`. Only the
  /// container itself can be modifiable, so its elements need not be read.
  final FieldReader[] containers;

  private ValueType(Class<?> type) {
    var name = type.getName();
    this.kind = kind(type);
    this.byIdentity = inherits(type, "equals", Object.class) || inherits(type, "hashCode");
    this.unmodifiable =
        kind == Kind.RECORD
            || kind == Kind.OPTIONAL
            || name.startsWith("java.util.ImmutableCollections$")
            || name.startsWith("io.vavr.collection.");
    this.plainRecord =
        kind == Kind.RECORD && type.isRecord() && !ComparedFields.isHandWritten(type);
    this.ignoresOrder =
        kind == Kind.MAP
            || Set.class.isAssignableFrom(type)
            || name.matches("io\\.vavr\\..*(Set|[mM]ap)");
    this.shuffled = name.startsWith("java.util.ImmutableCollections$");
    boolean isLibrary = name.startsWith("java.") || name.startsWith("io.vavr.collection.");
    this.all =
        isLibrary
            ? new FieldReader[0]
            : readable(type)
                .filter(it -> type.isRecord() || !it.getName().matches("hash(Code)?"))
                .filter(it ->
                    !(isConstantType(it.getType(), new HashSet<>())
                        && ComparedFields.readsDirectly(type, it)))
                .map(FieldReader::of)
                .toArray(FieldReader[]::new);
    this.fields = kind == Kind.RECORD || kind == Kind.OBJECT ? content(type) : List.of();
    this.containers =
        fields.stream()
            .filter(ValueType::holdsConstants)
            .map(FieldReader::of)
            .toArray(FieldReader[]::new);
    this.open =
        fields.stream()
            .filter(it -> !holdsConstants(it) && !isConstantType(it.getType(), new HashSet<>()))
            .map(FieldReader::of)
            .toArray(FieldReader[]::new);
  }

  public static ValueType of(Object value) {
    return TYPES.get(value.getClass());
  }

  static ValueType ofClass(Class<?> type) {
    return TYPES.get(type);
  }

  Kind kind() {
    return kind;
  }

  /// Whether the class inherits `equals` or `hashCode` from `Object`.
  boolean byIdentity() {
    return byIdentity;
  }

  /// Whether the class is a record whose fields can be read, and whose `equals` is generated.
  public boolean isPlainRecord() {
    return plainRecord;
  }

  /// Whether the class is a set or a map, of the JDK or of vavr.
  boolean ignoresOrder() {
    return ignoresOrder;
  }

  /// Whether the class is one of those behind `Set.of` and `Map.of`.
  boolean isShuffled() {
    return shuffled;
  }

  /// Whether the class has fields that can be read, but no `equals` to compare them.
  boolean hasOnlyFields() {
    return byIdentity && kind == Kind.OBJECT && all.length > 0;
  }

  public List<Field> fields() {
    return fields;
  }

  /// Whether `value` is of one of the commonest types that have no parts.
  static boolean isAtom(Object value) {
    return value instanceof Integer
        || value instanceof String
        || value instanceof Enum
        || value instanceof Boolean
        || value instanceof Long
        || value instanceof Character;
  }

  /// Whether no value of a declared type has a modifiable part.
  ///
  /// @param entered the types that are being tested already, as a type may refer to itself
  private static boolean isConstantType(Type declared, Set<Class<?>> entered) {
    if (!(declared instanceof Class<?> type)) {
      return false;
    }
    if (type.isPrimitive() || type.isEnum() || ATOMS.contains(type) || !entered.add(type)) {
      return true;
    }
    if (type.isInterface() && type.isSealed()) {
      return Stream.of(type.getPermittedSubclasses()).allMatch(it -> isConstantType(it, entered));
    }
    return type.isRecord()
        && kind(type) == Kind.RECORD
        && !ComparedFields.isHandWritten(type)
        && Stream.of(type.getRecordComponents())
            .allMatch(it -> isConstantType(it.getType(), entered));
  }

  private static boolean holdsConstants(Field field) {
    return CONTAINERS.contains(field.getType())
        && field.getGenericType() instanceof ParameterizedType declared
        && Stream.of(declared.getActualTypeArguments())
            .allMatch(it -> isConstantType(it, new HashSet<>()));
  }

  /// Whether `value` is known to have no modifiable part.
  public static boolean isConstant(@Nullable Object value) {
    if (value == null || isAtom(value)) {
      return true;
    }
    var type = of(value);
    return type.unmodifiable
        && switch (type.kind) {
          case ELEMENTS -> areConstant((Iterable<?>) value);
          case MAP -> areConstant((Map<?, ?>) value);
          case OPTIONAL -> isConstant(((Optional<?>) value).orElse(null));
          default -> type.hasConstantFields(value);
        };
  }

  private boolean hasConstantFields(Object value) {
    for (var field : containers) {
      var container = field.read(value);
      if (container != null && !isCommonContainer(container) && !of(container).unmodifiable) {
        return false;
      }
    }
    for (var field : open) {
      if (!isConstant(field.read(value))) {
        return false;
      }
    }
    return true;
  }

  /// Whether `value` is of one of the commonest classes of unmodifiable sets, lists and maps.
  public static boolean isCommonContainer(Object value) {
    for (var type : COMMON) {
      if (value.getClass() == type) {
        return true;
      }
    }
    return false;
  }

  private static boolean areConstant(Iterable<?> elements) {
    for (var element : elements) {
      if (!isConstant(element)) {
        return false;
      }
    }
    return true;
  }

  private static boolean areConstant(Map<?, ?> map) {
    for (var entry : map.entrySet()) {
      if (!isConstant(entry.getKey()) || !isConstant(entry.getValue())) {
        return false;
      }
    }
    return true;
  }

  public static @Nullable Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " cannot be read", e);
    }
  }

  private static Kind kind(Class<?> type) {
    var name = type.getName();
    if (type.isArray()) {
      return Kind.ARRAY;
    }
    if (Map.class.isAssignableFrom(type)) {
      return Kind.MAP;
    }
    if (Collection.class.isAssignableFrom(type)
        || (name.startsWith("io.vavr.collection.") && Iterable.class.isAssignableFrom(type))) {
      return Kind.ELEMENTS;
    }
    if (!type.getModule().isOpen(type.getPackageName(), ValueType.class.getModule())) {
      return type == Optional.class ? Kind.OPTIONAL : Kind.OPAQUE;
    }
    return type.isRecord() || name.matches("io\\.vavr\\.(Tuple|control\\.).*")
        ? Kind.RECORD
        : Kind.OBJECT;
  }

  /// Returns the fields that hold an instance's content. With a hand-written `equals`, these are
  /// the fields that it compares, but one that is neither final nor a container may be a cached
  /// hash, so it is left to `hashCode`.
  private List<Field> content(Class<?> type) {
    var candidates =
        readable(type)
            .filter(it ->
                byIdentity || Modifier.isFinal(it.getModifiers()) || isContainer(it.getType()))
            .toList();
    return ComparedFields.of(type, candidates);
  }

  private static Stream<Field> readable(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(it -> Stream.of(it.getDeclaredFields()))
        .filter(it -> (it.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
        .filter(it -> !it.isSynthetic() && it.trySetAccessible());
  }

  private static boolean isContainer(Class<?> type) {
    return type.isArray()
        || Collection.class.isAssignableFrom(type)
        || Map.class.isAssignableFrom(type);
  }

  private static boolean inherits(Class<?> type, String method, Class<?>... parameters) {
    return method(type, method, parameters).getDeclaringClass() == Object.class;
  }

  static Method method(Class<?> type, String name, Class<?>... parameters) {
    try {
      return type.getMethod(name, parameters);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }
}
