package tern.tla.translate;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;

/// The translations of recent objects, by their identity. A state shares most of its parts with its
/// predecessor, so each part is translated only once. Not thread-safe.
final class KnownValues {
  private static final int SLOTS = 1 << 16;

  private final @Nullable Object[] objects = new Object[SLOTS];
  private final Value[] values = new Value[SLOTS];
  private long unstableParts;

  /// Returns the value of an object, and keeps it unless a part of it [is unstable][#noteUnstable].
  @SuppressWarnings("ReferenceEquality") // equal objects may have different translations
  Value get(Object object, Supplier<Value> translation) {
    int slot = System.identityHashCode(object) & (SLOTS - 1);
    if (objects[slot] == object) {
      return values[slot];
    }
    long before = unstableParts;
    var value = translation.get();
    if (unstableParts == before) {
      objects[slot] = object;
      values[slot] = value;
    }
    return value;
  }

  /// Notes that the part that is being translated may have another value the next time.
  void noteUnstable() {
    unstableParts++;
  }
}
