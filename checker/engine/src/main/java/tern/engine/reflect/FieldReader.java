package tern.engine.reflect;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads one field of a user's class. It is faster than `Field.get`, which tests its caller and its
/// argument on each call.
///
/// @param name the field's name in messages, or empty if its class is not the user's
public record FieldReader(MethodHandle getter, Field field, String name) {
  /// The classes that only wrap a user's values, and whose fields messages therefore do not name.
  private static final String WRAPPERS =
      "io\\.vavr\\..*|tern\\.(harness|engine\\.\\w+)\\.(ActorWorld|ActorState|Envelope|StateVectorCodec\\$Whole|Channels\\$Start)";

  /// Returns the reader of a field that has been made accessible.
  public static FieldReader of(Field field) {
    try {
      var getter = MethodHandles.lookup().unreflectGetter(field);
      var owner = field.getDeclaringClass();
      var name =
          owner.getName().matches(WRAPPERS) ? "" : owner.getSimpleName() + "." + field.getName();
      return new FieldReader(getter.asType(MethodType.genericMethodType(1)), field, name);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " cannot be read", e);
    }
  }

  public static FieldReader[] of(Stream<Field> fields) {
    return fields.map(FieldReader::of).toArray(FieldReader[]::new);
  }

  /// Whether the field's class is the user's, so that the field has a name in messages.
  boolean isOfUser() {
    return !name.isEmpty();
  }

  /// Returns the field's name, or `outer` if it has none.
  public String name(String outer) {
    return isOfUser() ? name : outer;
  }

  public @Nullable Object read(Object owner) {
    try {
      return getter.invokeExact(owner);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("a getter has thrown a checked exception", e);
    }
  }
}
