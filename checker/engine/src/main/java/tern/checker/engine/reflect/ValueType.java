package tern.checker.engine.reflect;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The structure of a class that occurs in a user's states, messages or events: its kind, the parts
/// of its instances, and the way in which they are compared.
public final class ValueType {
  private static final ClassValue<ValueType> TYPES = PerClass.of(ValueType::new);

  /// The way in which the parts of an instance are read.
  public enum Kind {
    /// A record, or one of vavr's tuples and options: fields that never change.
    RECORD,
    /// An implementation of the JDK's `Set`.
    SET,
    /// An implementation of the JDK's `List`.
    LIST,
    /// Any other implementation of the JDK's `Collection`, or any of vavr's collections.
    COLLECTION,
    /// An implementation of the JDK's `Map`.
    MAP,
    OPTIONAL,
    ARRAY,
    /// Any other class whose fields can be read.
    OBJECT,
    /// A class whose fields cannot be read, such as `BitSet` or `StringBuilder`.
    OPAQUE
  }

  /// The origin of a class. The engine may depend only on the JDK, and the classes behind `Set.of`
  /// are private, so the name of the class has to tell.
  enum Origin {
    /// A class behind `Set.of`, `List.of` and `Map.of`. The order of these sets and maps differs
    /// between JVMs.
    JDK_FACTORY,
    JDK,
    VAVR_COLLECTION,
    VAVR,
    USER;

    private static Origin of(String name) {
      if (name.startsWith("java.")) {
        return name.startsWith("java.util.ImmutableCollections$") ? JDK_FACTORY : JDK;
      } else if (name.startsWith("io.vavr.")) {
        return name.startsWith("io.vavr.collection.") ? VAVR_COLLECTION : VAVR;
      }
      return USER;
    }

    boolean isJdk() {
      return this == JDK || this == JDK_FACTORY;
    }
  }

  private final Origin origin;
  private final Kind kind;
  private final boolean byIdentity;
  private final boolean plainRecord;
  private final boolean ignoresOrder;
  private final boolean sorted;
  private final List<Field> fields;

  private ValueType(Class<?> type) {
    origin = Origin.of(type.getName());
    kind = kindOf(type, origin);
    byIdentity = ComparedFields.usesIdentity(type);
    plainRecord = kind == Kind.RECORD && type.isRecord() && !ComparedFields.isHandWritten(type);
    ignoresOrder =
        kind == Kind.SET
            || kind == Kind.MAP
            || type.getName().matches("io\\.vavr\\..*(Set|[mM]ap)");
    sorted = type.getName().matches("io\\.vavr\\.collection\\.Tree(Set|Map)");
    fields = kind == Kind.RECORD || kind == Kind.OBJECT ? InstanceFields.content(type) : List.of();
  }

  private static Kind kindOf(Class<?> type, Origin origin) {
    if (type.isArray()) {
      return Kind.ARRAY;
    } else if (Map.class.isAssignableFrom(type)) {
      return Kind.MAP;
    } else if (Set.class.isAssignableFrom(type)) {
      return Kind.SET;
    } else if (List.class.isAssignableFrom(type)) {
      return Kind.LIST;
    } else if (Collection.class.isAssignableFrom(type)
        || (origin == Origin.VAVR_COLLECTION && Iterable.class.isAssignableFrom(type))) {
      return Kind.COLLECTION;
    } else if (!InstanceFields.areReadable(type)) {
      return type == Optional.class ? Kind.OPTIONAL : Kind.OPAQUE;
    }
    return type.isRecord() || type.getName().matches("io\\.vavr\\.(Tuple|control\\.).*")
        ? Kind.RECORD
        : Kind.OBJECT;
  }

  public static ValueType of(Object value) {
    return TYPES.get(value.getClass());
  }

  static ValueType ofClass(Class<?> type) {
    return TYPES.get(type);
  }

  /// Whether `value` is of one of the commonest types that have no parts.
  public static boolean isAtom(Object value) {
    return value instanceof Integer
        || value instanceof String
        || value instanceof Enum
        || value instanceof Boolean
        || value instanceof Long
        || value instanceof Character;
  }

  public Kind kind() {
    return kind;
  }

  Origin origin() {
    return origin;
  }

  /// Whether the class inherits `equals` or `hashCode` from `Object`.
  public boolean byIdentity() {
    return byIdentity;
  }

  /// Whether the class is a record whose fields can be read, and whose `equals` is generated.
  public boolean isPlainRecord() {
    return plainRecord;
  }

  /// Whether the class is a set or a map, of the JDK or of vavr.
  public boolean ignoresOrder() {
    return ignoresOrder;
  }

  /// Whether the class is vavr's `TreeSet` or `TreeMap`.
  boolean isSorted() {
    return sorted;
  }

  /// Returns the fields that hold an instance's content; see [InstanceFields#content].
  public List<Field> fields() {
    return fields;
  }

  /// Returns the parts of an instance: its elements, or the values of its [#fields]. The parts of a
  /// map are pairs of a key and its value.
  public Iterable<?> parts(Object value) {
    return switch (kind) {
      case SET, LIST, COLLECTION -> (Iterable<?>) value;
      case MAP -> pairs((Map<?, ?>) value);
      case OPTIONAL -> ((Optional<?>) value).map(List::of).orElse(List.of());
      case ARRAY -> elements(value);
      case RECORD, OBJECT, OPAQUE -> fieldValues(value);
    };
  }

  private List<?> fieldValues(Object value) {
    var values = new ArrayList<@Nullable Object>(fields.size());
    fields.forEach(field -> values.add(InstanceFields.read(field, value)));
    return values;
  }

  private static List<?> pairs(Map<?, ?> map) {
    var parts = new ArrayList<@Nullable Object>();
    map.forEach((key, value) -> parts.add(Arrays.asList(key, value)));
    return parts;
  }

  /// Returns the elements of an array of any type.
  public static List<?> elements(Object array) {
    var elements = new ArrayList<@Nullable Object>();
    for (int i = 0; i < Array.getLength(array); i++) {
      elements.add(Array.get(array, i));
    }
    return elements;
  }
}
