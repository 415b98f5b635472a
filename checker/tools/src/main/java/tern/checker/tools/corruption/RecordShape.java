package tern.checker.tools.corruption;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reflective access to the components and the canonical constructor of a record type.
///
/// @param names the components' names, as defined by [Structure]
/// @param types the components' declared types
record RecordShape(
    List<String> names, List<Type> types, List<Method> accessors, Constructor<?> constructor) {
  private static final ClassValue<RecordShape> KNOWN =
      new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
          return read(type);
        }
      };

  static RecordShape of(Class<?> type) {
    return KNOWN.get(type);
  }

  private static RecordShape read(Class<?> type) {
    var components = List.of(type.getRecordComponents());
    var parameters = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      var constructor = type.getDeclaredConstructor(parameters);
      constructor.setAccessible(true); // not every record is public
      var accessors = components.stream().map(RecordComponent::getAccessor).toList();
      accessors.forEach(accessor -> accessor.setAccessible(true));
      return new RecordShape(
          components.stream().map(Structure::name).toList(),
          components.stream().map(RecordComponent::getGenericType).toList(),
          accessors,
          constructor);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  @Nullable Object[] values(Object record) {
    return accessors.stream().map(accessor -> value(accessor, record)).toArray();
  }

  private static @Nullable Object value(Method accessor, Object record) {
    try {
      return accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Creates a record from `values`, with the value at index `at` replaced by `other`. Throws
  /// [IllegalArgumentException] if the record's constructor rejects the values.
  Object create(@Nullable Object[] values, int at, @Nullable Object other) {
    var changed = Arrays.copyOf(values, values.length);
    changed[at] = other;
    try {
      return constructor.newInstance(changed);
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(names.get(at) + " = " + other, e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
