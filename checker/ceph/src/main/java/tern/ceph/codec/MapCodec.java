package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import io.vavr.collection.TreeMap;
import java.util.ArrayList;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.trace.ValueSchema;

/// Encodes a map as a TLA+ function. An empty map, or one with the keys 1..n, is therefore a
/// sequence.
record MapCodec(Codec keys, Codec values, FunctionBuilder functions) implements Codec {
  MapCodec(Codec keys, Codec values) {
    this(keys, values, new FunctionBuilder());
  }

  @Override
  public Value encode(@Nullable Object object) {
    var domain = new ArrayList<Value>();
    var results = new ArrayList<Value>();
    for (var entry : (TreeMap<?, ?>) requireNonNull(object)) {
      domain.add(keys.encode(entry._1));
      results.add(values.encode(entry._2));
    }
    return functions.build(domain, results);
  }

  @Override
  public Object decode(Value value) {
    TreeMap<Object, Object> map = TreeMap.empty(naturalOrder());
    switch (value) {
      case Tuple tuple -> {
        for (int i = 1; i <= tuple.size(); i++) {
          map = put(map, Int.of(i), tuple.at(i));
        }
      }
      case Fn function -> {
        for (int i = 0; i < function.size(); i++) {
          map = put(map, function.keys().get(i), function.values().get(i));
        }
      }
      default -> throw new CodecException("not a function: " + value);
    }
    return map;
  }

  @Override
  public ValueSchema schema() {
    return new ValueSchema.MapOf(keys.schema(), values.schema());
  }

  private TreeMap<Object, Object> put(TreeMap<Object, Object> map, Value key, Value value) {
    try {
      return map.put(requireNonNull(keys.decode(key)), requireNonNull(values.decode(value)));
    } catch (CodecException e) {
      throw e.under("[" + key + "]");
    }
  }

  /// Returns the natural order for untyped keys. The cast is safe, because the kernel's sorted
  /// collections compile only with comparable keys.
  @SuppressWarnings("unchecked")
  static Comparator<Object> naturalOrder() {
    return (a, b) -> ((Comparable<Object>) a).compareTo(b);
  }
}
