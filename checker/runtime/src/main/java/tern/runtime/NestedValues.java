package tern.runtime;

import io.vavr.Tuple;
import io.vavr.collection.Vector;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;

/// Finds by reflection all values of a given type, such as directories or ranks, that are nested in
/// a kernel value.
final class NestedValues {
  private NestedValues() {}

  static <T> Vector<T> of(Class<T> kind, @Nullable Object value) {
    if (kind.isInstance(value)) {
      return Vector.of(kind.cast(value));
    }
    return switch (value) {
      case Iterable<?> all -> Vector.ofAll(all).flatMap(one -> of(kind, one));
      case Tuple tuple -> of(kind, tuple.toSeq());
      case Record record ->
          Vector.of(record.getClass().getRecordComponents())
              .flatMap(component -> of(kind, read(component, record)));
      case null, default -> Vector.empty();
    };
  }

  private static @Nullable Object read(RecordComponent component, Record record) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
