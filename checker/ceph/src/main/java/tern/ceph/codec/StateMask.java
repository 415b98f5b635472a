package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.kernel.cluster.Cluster;
import tern.tla.wire.Placeholder;

/// Encodes a [Cluster] as a state of the spec, but with a [Placeholder] for each hidden part.
/// Thread-safe.
///
/// A part is named by its path, such as `.mds.*.cache.*.frozen`, where `*` is any key of a map or
/// index of a sequence. If a record, map or sequence is shown, so are its domain and its tag, but
/// each of its values may be hidden. Any other value, such as a set, is shown whole.
public final class StateMask {
  private static final Codec CLUSTERS = KernelTypes.codecs().of(Cluster.class);
  private static final String ROOT = "";
  private static final String ANY_KEY = "*";

  /// The mask that hides the value of every variable.
  public static final StateMask HIDING_ALL = new StateMask(ROOT::equals);

  public static final StateMask SHOWING_ALL = new StateMask(_ -> true);

  private final Predicate<String> shows;
  private final Part root;

  private StateMask(Predicate<String> shows) {
    this.shows = shows;
    this.root = new Part(ROOT);
  }

  /// Returns a mask that also shows the part with this path, or this mask if it does so already.
  public StateMask showing(String path) {
    return shows.test(path) ? this : new StateMask(shows.or(path::equals));
  }

  /// Returns a mask that hides only the part with this path.
  public static StateMask hidingOnly(String path) {
    return new StateMask(it -> !it.equals(path));
  }

  /// Returns the paths of the parts that this mask has replaced by a placeholder so far.
  public List<String> hiddenPaths() {
    return root.hiddenPaths().sorted().toList();
  }

  public Value encode(Cluster cluster) {
    return root.encode(CLUSTERS, cluster);
  }

  /// The values that have one path.
  private final class Part {
    private final String path;
    private final boolean isShown;
    private final Value placeholder;
    private final Map<String, Part> inner = new ConcurrentHashMap<>();

    Part(String path) {
      this.path = path;
      this.isShown = shows.test(path);
      this.placeholder = Placeholder.of(path);
    }

    private Part at(String key) {
      var known = inner.get(key);
      return known != null ? known : inner.computeIfAbsent(key, _ -> new Part(path + "." + key));
    }

    Stream<String> hiddenPaths() {
      return isShown ? inner.values().stream().flatMap(Part::hiddenPaths) : Stream.of(path);
    }

    Value encode(Codec codec, @Nullable Object object) {
      if (!isShown) {
        return placeholder;
      }
      return switch (codec) {
        case RecordCodec record -> record.encode(requireNonNull(object), this::encodeField);
        case UnionCodec union -> encode(union.alternative(requireNonNull(object)), object);
        case MapCodec map -> encodeMap(map, (TreeMap<?, ?>) requireNonNull(object));
        case SequenceCodec(var elements) ->
            Value.tuple(
                ((Vector<?>) requireNonNull(object))
                    .map(it -> at(ANY_KEY).encode(elements, it))
                    .asJava());
        default -> codec.encode(object);
      };
    }

    /// Returns null for an optional field that the record omits, even if the field is hidden.
    private @Nullable Value encodeField(Field field, Object owner) {
      if (field.defaultValue() != null && field.encodeIfPresent(owner) == null) {
        return null;
      }
      var part = at(field.name());
      return part.isShown ? part.encode(field.codec(), field.valueIn(owner)) : part.placeholder;
    }

    private Value encodeMap(MapCodec codec, TreeMap<?, ?> map) {
      var mappings = new HashMap<Value, Value>();
      for (var entry : map) {
        mappings.put(codec.keys().encode(entry._1), at(ANY_KEY).encode(codec.values(), entry._2));
      }
      return Value.function(mappings);
    }
  }
}
