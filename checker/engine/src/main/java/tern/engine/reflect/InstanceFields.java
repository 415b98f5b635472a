package tern.engine.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects and reads the fields of a user's class. A `transient` field is ignored, as no step or
/// property may read it.
public final class InstanceFields {
  /// The number of objects of ordinary classes whose fields are read within one value. It bounds
  /// the time and the stack for a value that refers to a large shared structure.
  public static final int MAX_OBJECTS = 256;

  private InstanceFields() {}

  /// Whether the module of a class allows its fields to be read.
  public static boolean areReadable(Class<?> type) {
    return type.getModule().isOpen(type.getPackageName(), InstanceFields.class.getModule());
  }

  /// Returns all fields that can be read, including inherited ones.
  static Stream<Field> all(Class<?> type) {
    return lineage(type).flatMap(InstanceFields::declared);
  }

  /// Returns [#all] fields and the captured variables, except a hash that is computed lazily.
  static List<Field> withCaptured(Class<?> type) {
    var captured =
        instanceFields(type).filter(it -> it.getName().startsWith("val$") && it.trySetAccessible());
    return Stream.concat(all(type), captured)
        .filter(it -> !isCachedHash(it) || Modifier.isFinal(it.getModifiers()))
        .toList();
  }

  /// Returns the fields that hold an instance's content. With a hand-written `equals`, these are
  /// the fields that it compares, but one that is neither final nor a container may be a cached
  /// hash, so it is left to `hashCode`.
  static List<Field> content(Class<?> type) {
    boolean byIdentity = ComparedFields.usesIdentity(type);
    var candidates =
        all(type)
            .filter(it ->
                byIdentity || Modifier.isFinal(it.getModifiers()) || isContainer(it.getType()));
    return ComparedFields.of(type, candidates.toList());
  }

  /// Returns the fields that stand for an object in the name of a step. Names are stored, so
  /// neither the choice nor the order may change.
  public static List<Field> printed(Class<?> type) {
    var candidates =
        lineage(type)
            .takeWhile(InstanceFields::areReadable)
            .flatMap(it -> declared(it).sorted(Comparator.comparing(Field::getName)))
            .filter(it -> !isCachedHash(it));
    return ComparedFields.of(type, candidates.toList());
  }

  /// Whether a class has fields for objects, but all its fields are `transient`.
  static boolean areAllTransient(Class<?> type) {
    return instanceFields(type).anyMatch(it -> !it.getType().isPrimitive())
        && instanceFields(type).allMatch(it -> Modifier.isTransient(it.getModifiers()));
  }

  /// Whether each field of a class, except a cached hash, is final and is [#content].
  public static boolean areAllFinalContent(Class<?> type) {
    var content = content(type);
    return instanceFields(type)
        .allMatch(it ->
            content.contains(it)
                ? Modifier.isFinal(it.getModifiers())
                : it.getType().isPrimitive() && isCachedHash(it));
  }

  private static Stream<Field> instanceFields(Class<?> type) {
    return lineage(type)
        .flatMap(it -> Stream.of(it.getDeclaredFields()))
        .filter(it -> !Modifier.isStatic(it.getModifiers()));
  }

  static boolean isCachedHash(Field field) {
    return field.getName().matches("hash(Code)?");
  }

  /// Returns the value of a field that has been made accessible.
  public static @Nullable Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " cannot be read", e);
    }
  }

  private static Stream<Class<?>> lineage(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass);
  }

  private static Stream<Field> declared(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(it -> (it.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
        .filter(it -> !it.isSynthetic() && it.trySetAccessible());
  }

  private static boolean isContainer(Class<?> type) {
    return type.isArray()
        || Collection.class.isAssignableFrom(type)
        || Map.class.isAssignableFrom(type);
  }
}
