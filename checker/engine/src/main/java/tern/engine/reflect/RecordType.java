package tern.engine.reflect;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes the instances of a record class apart, and builds them again. The class need not be
/// public. An exception from its code is the cause of an `IllegalStateException`.
public final class RecordType {
  private static final ClassValue<RecordType> TYPES = PerClass.of(RecordType::new);

  private final List<Method> accessors;
  private final List<String> names;
  private final Constructor<?> constructor;
  private final boolean hasOwnText;

  private RecordType(Class<?> type) {
    accessors = Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
    names = accessors.stream().map(Method::getName).toList();
    var types = accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new);
    try {
      constructor = type.getDeclaredConstructor(types);
      // The method that the compiler generates is final.
      hasOwnText = !Modifier.isFinal(type.getMethod("toString").getModifiers());
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
    accessors.forEach(AccessibleObject::trySetAccessible);
    constructor.trySetAccessible();
  }

  public static RecordType of(Class<?> type) {
    return TYPES.get(type);
  }

  /// Returns the components of a record by their names, in the order of declaration.
  public static Map<String, @Nullable Object> components(Record record) {
    var components = new LinkedHashMap<String, @Nullable Object>();
    of(record.getClass()).accessors.forEach(it -> components.put(it.getName(), read(it, record)));
    return components;
  }

  /// Returns the components of a record in the order of declaration.
  public static List<@Nullable Object> parts(Record record) {
    var parts = new ArrayList<@Nullable Object>();
    of(record.getClass()).accessors.forEach(it -> parts.add(read(it, record)));
    return parts;
  }

  /// Calls one of the [#accessors].
  public static @Nullable Object read(Method accessor, Record record) {
    try {
      return accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw failed(accessor, e);
    }
  }

  /// Returns the record that has these [#parts].
  public Object rebuild(List<?> parts) {
    try {
      return constructor.newInstance(parts.toArray());
    } catch (ReflectiveOperationException e) {
      throw failed(constructor, e);
    }
  }

  private static IllegalStateException failed(Member member, ReflectiveOperationException e) {
    if (e instanceof IllegalAccessException) {
      return new ClosedPackageException(member.getDeclaringClass());
    }
    return new IllegalStateException(
        member + " cannot be called", e instanceof InvocationTargetException ? e.getCause() : e);
  }

  public List<String> names() {
    return names;
  }

  public List<Method> accessors() {
    return accessors;
  }

  public Constructor<?> constructor() {
    return constructor;
  }

  /// Whether the record is known to have one constructor, which only assigns the components.
  public boolean constructorOnlyAssigns() {
    return ClassFiles.parse(constructor.getDeclaringClass(), MemberUses::constructorOnlyAssigns)
        .orElse(false);
  }

  /// Whether the class has a hand-written `toString`.
  public boolean hasOwnText() {
    return hasOwnText;
  }
}
