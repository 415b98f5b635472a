package tern.checker.engine;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/// Reads one field of a user's class. It is faster than `Field.get`, which tests its caller and its
/// argument on each call.
record FieldReader(MethodHandle getter) {

  /// Returns the reader of a field that has been made accessible.
  static FieldReader of(Field field) {
    try {
      var getter = MethodHandles.lookup().unreflectGetter(field);
      return new FieldReader(getter.asType(MethodType.genericMethodType(1)));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " cannot be read", e);
    }
  }

  @Nullable Object read(Object owner) {
    try {
      return getter.invokeExact(owner);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("a getter has thrown a checked exception", e);
    }
  }
}
