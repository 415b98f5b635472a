package tern.ceph.codec;

import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Fn;
import tern.checker.value.Value;

/// Builds the TLA+ functions of one codec. A function often has the same keys as the one before,
/// and then shares its domain, which saves sorting the keys. Thread-safe.
final class FunctionBuilder {
  private volatile @Nullable Fn last;

  /// Returns the function that maps each key to the value at the same position.
  Value build(List<Value> keys, List<Value> values) {
    var model = last;
    if (model != null && model.keys().equals(keys)) {
      return model.withValues(values);
    }
    var mappings = new HashMap<Value, Value>();
    for (int i = 0; i < keys.size(); i++) {
      mappings.put(keys.get(i), values.get(i));
    }
    var built = Value.function(mappings);
    if (built instanceof Fn function) {
      last = function;
    }
    return built;
  }
}
