package tern.checker.value;

import java.util.HashMap;
import java.util.Map;
import tern.engine.Internal;

/// Lets values share their equal parts, which saves memory and makes them quick to compare. It
/// keeps every part that it has seen. Not thread-safe.
@Internal
public final class ValueInterner {
  private final Map<Value, Value> known = new HashMap<>();

  /// Replaces each part of a value by the first equal one that was seen, and returns the value. It
  /// changes the value in place, so that the caller's caches have the shared parts too.
  public Value shareParts(Value value) {
    switch (value) {
      case SetOf set -> share(set.array());
      case Tuple tuple -> share(tuple.array());
      case Fn function -> share(function.array());
      case Bool _, Int _, Str _ -> {}
    }
    return value;
  }

  private void share(Value[] parts) {
    for (int i = 0; i < parts.length; i++) {
      Value first = known.putIfAbsent(parts[i], parts[i]);
      parts[i] = first != null ? first : shareParts(parts[i]);
    }
  }
}
