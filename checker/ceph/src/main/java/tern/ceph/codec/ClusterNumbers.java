package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import io.vavr.collection.TreeMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.kernel.cluster.Cluster;
import tern.tla.eval.Numbering;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Val;

/// Converts a [Cluster] to a state of Tern's evaluator. The clusters of a search share their ranks
/// and channels, so each of those is converted only once. Not thread-safe.
public final class ClusterNumbers {
  private static final int MAX_KNOWN_PARTS = 1 << 17;

  private final Numbering numbering;
  private final List<Variable> variables;
  private final int[] state;
  private @Nullable Cluster last;

  /// The variables of `last` that `state` has, as a set of bits.
  private long converted;

  /// Parts of different variables may be one object, such as an empty vector.
  private record Variable(Field field, Map<Object, Val> known) {}

  /// Creates a converter for a spec that declares its variables in this order.
  public ClusterNumbers(Numbering numbering, List<String> names) {
    var clusters = (RecordCodec) KernelTypes.codecs().of(Cluster.class);
    this.numbering = numbering;
    this.variables =
        names.stream()
            .map(
                it -> new Variable(requireNonNull(clusters.field(it), it), new IdentityHashMap<>()))
            .toList();
    this.state = new int[names.size()];
  }

  /// Returns a state in which at least the `wanted` variables, a set of bits, have their values. It
  /// is valid until the next call.
  @SuppressWarnings("ReferenceEquality")
  public int[] of(Cluster cluster, long wanted) {
    if (cluster != last) {
      last = cluster;
      converted = 0;
    }
    for (long missing = wanted & ~converted; missing != 0; missing &= missing - 1) {
      int index = Long.numberOfTrailingZeros(missing);
      var variable = variables.get(index);
      var part = requireNonNull(variable.field.valueIn(cluster));
      state[index] = numbering.pool().number(convert(variable.field.codec(), part, variable.known));
    }
    converted |= wanted;
    return state;
  }

  private Val convert(Codec codec, Object part, Map<Object, Val> known) {
    if (codec instanceof MapCodec map) {
      return convertMap(map, (TreeMap<?, ?>) part, known);
    }
    Val value = known.get(part);
    if (value == null) {
      if (known.size() == MAX_KNOWN_PARTS) {
        known.clear();
      }
      value = numbering.pool().get(numbering.number(codec.encode(part)));
      known.put(part, value);
    }
    return value;
  }

  private Val convertMap(MapCodec codec, TreeMap<?, ?> map, Map<Object, Val> known) {
    var keys = new Val[map.size()];
    var values = new Val[keys.length];
    int index = 0;
    for (var entry : map) {
      keys[index] = convert(codec.keys(), entry._1, known);
      values[index++] = convert(codec.values(), entry._2, known);
    }
    return FunVal.of(keys, values);
  }
}
