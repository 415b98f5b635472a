package tern.engine.reflect;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The structure of a class that occurs in a user's states, messages or events: its kind, the parts
/// of its instances, and the way in which they are compared.
public final class ValueType {
  private static final ClassValue<ValueType> TYPES = PerClass.of(ValueType::new);

  /// The way in which the parts of an instance are read.
  public enum Kind {
    /// A record, or one of vavr's tuples and options: fields that never change.
    RECORD,
    /// A class of the [table of containers][Container].
    CONTAINER,
    ARRAY,
    /// Any other class whose fields can be read.
    OBJECT,
    /// A class whose fields cannot be read, such as `BitSet` or `StringBuilder`.
    OPAQUE
  }

  /// Matches vavr's classes that are compared by their fields, like records.
  private static final String TUPLES =
      "io\\.vavr\\.(Tuple\\d|control\\.(Option|Either|Validation)\\$.*|control\\.Try\\$Success)";

  private final @Nullable Container container;
  private final Kind kind;
  private final boolean byIdentity;
  private final boolean plainRecord;
  private final boolean comparesFields;
  private final boolean hidesContent;
  private final boolean sorted;
  private final List<Field> fields;

  private ValueType(Class<?> type) {
    boolean isTuple = type.getName().matches(TUPLES);
    container = type.isRecord() && !isCollection(type) ? null : Container.of(type);
    kind = container != null ? Kind.CONTAINER : kindOf(type, isTuple);
    byIdentity = ComparedFields.usesIdentity(type);
    plainRecord = kind == Kind.RECORD && type.isRecord() && !ComparedFields.isHandWritten(type);
    comparesFields = plainRecord || (isTuple && kind == Kind.RECORD);
    sorted = type.getName().matches("io\\.vavr\\.collection\\.Tree(Set|Map)");
    hidesContent = kind == Kind.OBJECT && !byIdentity && InstanceFields.areAllTransient(type);
    fields = kind == Kind.RECORD || kind == Kind.OBJECT ? InstanceFields.content(type) : List.of();
  }

  private static boolean isCollection(Class<?> type) {
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
  }

  private static Kind kindOf(Class<?> type, boolean isTuple) {
    if (type.isArray()) {
      return Kind.ARRAY;
    } else if (!InstanceFields.areReadable(type)) {
      return Kind.OPAQUE;
    }
    return type.isRecord() || isTuple ? Kind.RECORD : Kind.OBJECT;
  }

  public static ValueType of(Object value) {
    return TYPES.get(value.getClass());
  }

  public static ValueType ofClass(Class<?> type) {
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

  /// Returns the class's entry in the table of containers, or null if it has none.
  public @Nullable Container container() {
    return container;
  }

  /// Whether the class inherits `equals` or `hashCode` from `Object`.
  public boolean byIdentity() {
    return byIdentity;
  }

  /// Whether the class is a record whose fields can be read, and whose `equals` is generated.
  public boolean isPlainRecord() {
    return plainRecord;
  }

  /// Whether two instances are equal exactly if their [#fields] are.
  public boolean comparesFields() {
    return comparesFields;
  }

  /// Whether the class has an `equals`, but keeps all that it compares in `transient` fields.
  public boolean hidesContent() {
    return hidesContent;
  }

  /// Whether the class is a container whose `equals` may ignore the order.
  public boolean ignoresOrder() {
    return container != null
        && container.equality() != Container.Equality.SEQUENCE
        && container.family() != Map.Entry.class
        && !byIdentity;
  }

  /// Whether the class is vavr's `TreeSet` or `TreeMap`.
  boolean isSorted() {
    return sorted;
  }

  /// Returns the fields that hold an instance's content; see [InstanceFields#content].
  public List<Field> fields() {
    return fields;
  }

  /// Returns the parts of an instance: those of a container, or the values of its [#fields].
  public Iterable<?> parts(Object value) {
    if (container != null) {
      return container.parts(value);
    }
    return kind == Kind.ARRAY ? elements(value) : fieldValues(value);
  }

  private List<?> fieldValues(Object value) {
    var values = new ArrayList<@Nullable Object>(fields.size());
    fields.forEach(field -> values.add(InstanceFields.read(field, value)));
    return values;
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
