package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import io.vavr.collection.TreeMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.kernel.cluster.Cluster;
import tern.tla.eval.Numbering;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Val;

/// Converts a [Cluster] to a state of Tern's evaluator. The clusters of a search share their ranks,
/// and the ranks most of their fields, so each part is converted only once. Not thread-safe.
public final class ClusterNumbers {
  private static final int MAX_KNOWN_PARTS = 1 << 17;

  private final Numbering numbering;
  private final List<Variable> variables;
  private final int[] state;
  private @Nullable Cluster last;

  /// The variables of `last` that `state` has, as a set of bits.
  private long converted;

  private interface Converter {
    Val convert(@Nullable Object part);
  }

  private record Variable(Field field, Converter converter) {}

  /// A field of a record, with the value for which the record omits it.
  private record Member(Field field, Val name, Converter converter, @Nullable Val omitted) {}

  /// Creates a converter for a spec that declares its variables in this order.
  public ClusterNumbers(Numbering numbering, List<String> names) {
    var clusters = (RecordCodec) KernelTypes.codecs().of(Cluster.class);
    this.numbering = numbering;
    this.variables =
        names.stream()
            .map(it -> requireNonNull(clusters.field(it), it))
            .map(it -> new Variable(it, ofVariable(it.codec())))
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
      var value = variable.converter.convert(variable.field.valueIn(cluster));
      state[index] = numbering.pool().number(value);
    }
    converted |= wanted;
    return state;
  }

  /// Each cluster has maps and channels of its own, so there is no use in remembering them.
  private Converter ofVariable(Codec codec) {
    return switch (codec) {
      case MapCodec map -> ofMap(map, ofVariable(map.values()));
      case SequenceCodec channel -> ofSequence(ofPart(channel.elements()));
      default -> ofPart(codec);
    };
  }

  private Converter ofPart(Codec codec) {
    return remembering(
        switch (codec) {
          case MapCodec map -> ofMap(map, ofPart(map.values()));
          case RecordCodec record when record.tag().isNone() -> ofRecord(record);
          default -> part -> shared(codec.encode(part));
        });
  }

  private Converter remembering(Converter converter) {
    var known = new IdentityHashMap<@Nullable Object, Val>();
    return part -> {
      Val value = known.get(part);
      if (value == null) {
        if (known.size() == MAX_KNOWN_PARTS) {
          known.clear();
        }
        value = numbering.pool().share(converter.convert(part));
        known.put(part, value);
      }
      return value;
    };
  }

  private Converter ofMap(MapCodec codec, Converter ofValues) {
    var ofKeys = ofPart(codec.keys());
    return part -> {
      var map = (TreeMap<?, ?>) requireNonNull(part);
      var keys = new Val[map.size()];
      var values = new Val[keys.length];
      int index = 0;
      for (var entry : map) {
        keys[index] = ofKeys.convert(entry._1);
        values[index++] = ofValues.convert(entry._2);
      }
      return FunVal.of(keys, values);
    };
  }

  private static Converter ofSequence(Converter ofElements) {
    return part -> {
      var elements = new ArrayList<Val>();
      ((Iterable<?>) requireNonNull(part)).forEach(it -> elements.add(ofElements.convert(it)));
      return FunVal.sequence(elements.toArray(Val[]::new));
    };
  }

  @SuppressWarnings("ReferenceEquality") // the pool has one object for each value
  private Converter ofRecord(RecordCodec codec) {
    var members =
        codec.names().stream().map(it -> member(requireNonNull(codec.field(it)))).toList();
    return part -> {
      var names = new Val[members.size()];
      var values = new Val[names.length];
      int count = 0;
      for (var member : members) {
        var value = member.converter.convert(member.field.valueIn(requireNonNull(part)));
        if (value != member.omitted) {
          names[count] = member.name;
          values[count++] = value;
        }
      }
      return FunVal.of(Arrays.copyOf(names, count), Arrays.copyOf(values, count));
    };
  }

  private Member member(Field field) {
    var omitted = field.defaultValue();
    return new Member(
        field,
        shared(Value.of(field.name())),
        ofPart(field.codec()),
        omitted == null ? null : shared(omitted));
  }

  private Val shared(Value value) {
    return numbering.pool().get(numbering.number(value));
  }
}
