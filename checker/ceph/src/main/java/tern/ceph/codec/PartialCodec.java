package tern.ceph.codec;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.LoggedJson.Entry;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Int;
import tern.checker.value.Value;
import tern.kernel.Dir;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.support.Excerpt;
import tern.support.Suggestions;
import tern.tla.trace.ValueCoercion;
import tern.tla.trace.ValueSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// Decodes the JSON of a logged state, which may omit any field of a record and any key of a map.
/// The kernel's types say what an array or an object stands for, so a log needs none of ITF's tags.
/// Not thread-safe.
///
/// A map is *total* if it has every rank or client in every state, as `mds` does. An array for a
/// total map begins with rank 0, and neither `{}` nor `null` says anything about it. For any other
/// map, `{}` says that the map is empty, and `null` that a key is absent.
public final class PartialCodec {

  private final ModelIdentifiers names;
  private final Set<String> ignored;
  private final Codec clusterCodec;
  private final Codec mdsMapCodec;
  private final Codec rankCodec;

  /// The keys that a map has.
  private enum Keys {
    /// Every rank or client, in every state.
    TOTAL,
    /// Any keys.
    PARTIAL
  }

  /// The surroundings of a value in a logged state, which decide how a map in it is read.
  ///
  /// @param state the whole logged state
  /// @param keys the keys that a map has here
  private record Context(JsonNode state, Keys keys) {
    Context with(Keys other) {
      return other == keys ? this : new Context(state, other);
    }

    boolean isTotal() {
      return keys == Keys.TOTAL;
    }

    /// Whether the state is in the notation of TLA+ and Tern, which has `#map` tags.
    boolean hasMapTags() {
      return state.findValue("#map") != null;
    }
  }

  /// Creates a codec for the logs of one model.
  ///
  /// @param ignored the names of fields to skip in a record that has no such field
  public PartialCodec(ModelIdentifiers names, Set<String> ignored) {
    var codecs = KernelTypes.clustersAmong(names);
    this.names = names;
    this.ignored = ignored;
    this.clusterCodec = codecs.of(Cluster.class);
    this.mdsMapCodec = codecs.of(MdsMap.class);
    this.rankCodec = codecs.of(Rank.class);
  }

  /// Decodes a state. Returns [PartialState#ANY] if the JSON says nothing.
  ///
  /// @throws CodecException if the JSON has a name or a type that no state of the model has
  public PartialState decode(JsonNode json) {
    var root = new Context(json, Keys.PARTIAL);
    return within("state", () -> decodePart(clusterCodec, json, root));
  }

  private PartialState decodePart(Codec codec, JsonNode json, Context context) {
    if (json.isNull()) {
      return PartialState.ANY;
    }
    return switch (codec) {
      case RecordCodec fields -> decodeRecord(fields, json, context);
      case UnionCodec union -> decodeUnion(union, json, context);
      case MapCodec map -> decodeMap(map, json, context);
      case SequenceCodec sequence -> decodeSequence(sequence.elements(), json, context);
      default -> decodeExact(codec, json);
    };
  }

  /// Decodes a scalar or a set, which a log must give completely.
  private static PartialState decodeExact(Codec codec, JsonNode json) {
    var given =
        codec.encode(codec.decode(ValueCoercion.fit(codec.schema(), LoggedJson.value(json))));
    return actual -> Diff.between(given, codec.encode(actual));
  }

  private PartialState decodeRecord(RecordCodec codec, JsonNode json, Context context) {
    var parts = new ArrayList<PartialState>();
    for (var name : LoggedJson.keys(json)) {
      if (!codec.tag().isNone() && json.get(name).isNull()) {
        continue; // omitted, even if it is the tag or a field of another kind of record
      }
      var field = codec.field(name);
      if (field != null) {
        var inner = context.with(keysOfMapsIn(codec));
        var part = within(name, () -> decodePart(field.codec(), json.get(name), inner));
        if (!part.equals(PartialState.ANY)) {
          var accessor = field.component().accessor();
          parts.add(it -> under(name, part.differences(accessor.apply(requireNonNull(it)))));
        }
      } else if (!codec.tag().isNone() && name.equals(codec.tag().field())) {
        requireTag(json, name, Set.of(codec.tag().name()));
      } else if (!ignored.contains(name)) {
        throw unknown("field", name, codec.schema().fields().keySet());
      }
    }
    return all(parts);
  }

  /// Returns the keys of the maps that are fields of a record. Only the cluster and the MDS map
  /// have total maps.
  private Keys keysOfMapsIn(RecordCodec codec) {
    return codec.equals(clusterCodec) || codec.equals(mdsMapCodec) ? Keys.TOTAL : Keys.PARTIAL;
  }

  /// Decodes one of several kinds of record. If the log does not name the kind, it may be any kind
  /// that has the logged fields.
  private PartialState decodeUnion(UnionCodec union, JsonNode json, Context context) {
    var tag = union.tagField();
    var kinds = union.alternatives();
    var parts = new HashMap<RecordCodec, PartialState>();
    if (json.hasNonNull(tag)) {
      var kind = requireNonNull(kinds.get(requireTag(json, tag, kinds.keySet())));
      parts.put(kind, decodeRecord(kind, json, context));
    } else {
      parts.putAll(possibleKinds(kinds.values(), loggedFields(union, json), json, context));
    }
    if (parts.size() == kinds.size()
        && parts.values().stream().allMatch(PartialState.ANY::equals)) {
      return PartialState.ANY;
    }
    var tags = parts.keySet().stream().map(kind -> Value.of(kind.tag().name())).toList();
    var given = tags.size() == 1 ? tags.getFirst() : Value.set(tags);
    return actual -> {
      var kind = union.alternative(requireNonNull(actual));
      var part = parts.get(kind);
      return part != null
          ? part.differences(actual)
          : List.of(new Difference(tag, given, Value.of(kind.tag().name())));
    };
  }

  /// Returns the fields to which the log gives a value, except the ignored ones.
  ///
  /// @throws CodecException if the log has a field that is neither ignored nor in any kind
  private List<String> loggedFields(UnionCodec union, JsonNode json) {
    var known = new TreeSet<>(List.of(union.tagField()));
    union.alternatives().values().forEach(kind -> known.addAll(kind.names()));
    var fields = new ArrayList<>(LoggedJson.keys(json));
    for (var name : fields) {
      if (!known.contains(name) && !ignored.contains(name)) {
        throw unknown("field", name, known);
      }
    }
    fields.removeIf(name -> json.get(name).isNull() || ignored.contains(name));
    return fields;
  }

  /// Decodes a record as each kind that has all the `given` fields and accepts their values.
  ///
  /// @throws CodecException the error of the last kind that was tried, if no kind is possible
  private Map<RecordCodec, PartialState> possibleKinds(
      Collection<RecordCodec> kinds, List<String> given, JsonNode json, Context context) {
    var parts = new HashMap<RecordCodec, PartialState>();
    var problem = new CodecException("no record here has all of " + String.join(", ", given));
    for (var kind : kinds) {
      try {
        if (kind.names().containsAll(given)) {
          parts.put(kind, decodeRecord(kind, json, context));
        }
      } catch (CodecException e) {
        problem = e;
      }
    }
    if (parts.isEmpty()) {
      throw problem;
    }
    return parts;
  }

  private static String requireTag(JsonNode json, String field, Set<String> valid) {
    var tag = json.get(field);
    if (!tag.isString() || !valid.contains(tag.asString())) {
      throw unknown("value", Excerpt.of(tag.toString()), valid).under(field);
    }
    return tag.asString();
  }

  private PartialState decodeMap(MapCodec map, JsonNode json, Context context) {
    var entries = json.isArray() ? arrayEntries(map, json, context) : LoggedJson.entries(json);
    if (entries.isEmpty() && !context.isTotal()) {
      return actual -> Diff.between(Value.tuple(), map.encode(actual));
    }
    var parts = new ArrayList<PartialState>();
    for (var entry : entries) {
      var key = decodeKey(map.keys(), entry.key());
      var part = within(entry.step(), () -> decodePart(map.values(), entry.json(), context));
      if (!context.isTotal() || !part.equals(PartialState.ANY)) {
        parts.add(actual -> compare(entry, part, map.values(), lookUp(actual, key)));
      }
    }
    return all(parts);
  }

  /// Returns the entries of a map that is written as an array. TLA+ and Tern write a map with the
  /// keys 1..n in this way; a state in their notation is recognised by its `#map` tags.
  private List<Entry> arrayEntries(MapCodec map, JsonNode array, Context context) {
    if (!array.isEmpty() && map.keys().schema() != ValueSchema.Atom.NUMBER) {
      throw LoggedJson.expected("an object", array);
    }
    if (!array.isEmpty() && !context.isTotal() && !context.hasMapTags()) {
      throw new CodecException(
          "an array does not show its keys; write an object, such as {\"1\": ...}");
    }
    int firstKey = context.isTotal() ? 0 : 1;
    return LoggedJson.numbered(array, firstKey);
  }

  private Object decodeKey(Codec keys, Value written) {
    var key = keys.schema() == ValueSchema.Atom.NUMBER ? LoggedJson.number(written) : written;
    if (keys.equals(rankCodec)
        && !(key instanceof Int r && r.number() >= 0 && r.number() < names.ranks())) {
      var ranks = IntStream.range(0, names.ranks()).mapToObj(String::valueOf);
      throw new CodecException(
          "no key %s (valid keys: %s)".formatted(written, ranks.collect(joining(", "))));
    }
    var decoded = requireNonNull(keys.decode(key));
    return decoded instanceof Dir dir ? names.known(dir) : decoded;
  }

  @SuppressWarnings("unchecked") // MapCodec encodes only TreeMaps, and has decoded the key
  private static @Nullable Object lookUp(@Nullable Object map, Object key) {
    return ((TreeMap<Object, Object>) requireNonNull(map)).get(key).getOrNull();
  }

  /// Decodes a sequence. An array gives all its elements, and an object only those that it names.
  private PartialState decodeSequence(Codec elements, JsonNode logged, Context context) {
    var json = logged.has("#tup") ? logged.get("#tup") : logged;
    var entries = json.isArray() ? LoggedJson.numbered(json, 1) : LoggedJson.entries(json);
    var parts = new ArrayList<PartialState>();
    for (var entry : entries) {
      if (!(LoggedJson.number(entry.key()) instanceof Int position) || position.number() < 1) {
        throw new CodecException(
            "no key %s: the keys of a sequence begin with 1".formatted(entry.key()));
      }
      if (json.isArray() && entry.json().isNull()) {
        throw LoggedJson.expected("an element", entry.json()).under(entry.step());
      }
      var inner = context.with(Keys.PARTIAL);
      var part = within(entry.step(), () -> decodePart(elements, entry.json(), inner));
      parts.add(actual -> compare(entry, part, elements, element(actual, position.number())));
    }
    if (json.isArray() || entries.isEmpty()) {
      // The log gives the whole sequence, so the element after its last must be absent.
      int afterLast = entries.size() + 1;
      var absent = new Entry(Value.of(afterLast), JsonNodeFactory.instance.nullNode());
      parts.add(it -> compare(absent, PartialState.ANY, elements, element(it, afterLast)));
    }
    return all(parts);
  }

  /// Returns the element at a position that counts from 1, or null if the sequence is shorter.
  private static @Nullable Object element(@Nullable Object sequence, int position) {
    var vector = (Vector<?>) requireNonNull(sequence);
    return position <= vector.size() ? vector.get(position - 1) : null;
  }

  /// Compares a logged entry with the kernel's, which is null if it is absent.
  private static List<Difference> compare(
      Entry entry, PartialState part, Codec codec, @Nullable Object actual) {
    if (entry.json().isNull()) {
      return actual == null
          ? List.of()
          : List.of(new Difference(entry.step(), null, codec.encode(actual)));
    }
    if (actual == null) {
      return List.of(new Difference(entry.step(), LoggedJson.shown(entry.json()), null));
    }
    var differences = part.differences(actual);
    return differences.isEmpty() ? differences : under(entry.step(), differences);
  }

  /// Combines parts into one that reports the differences of them all.
  private static PartialState all(List<PartialState> parts) {
    if (parts.isEmpty()) {
      return PartialState.ANY;
    }
    return actual -> {
      var differences = new ArrayList<Difference>();
      parts.forEach(part -> differences.addAll(part.differences(actual)));
      return differences;
    };
  }

  /// Prepends the enclosing field or key to the path of each difference.
  private static List<Difference> under(String segment, List<Difference> differences) {
    var longer = new ArrayList<Difference>();
    for (var it : differences) {
      var dot = !it.path().isEmpty() && Character.isLetterOrDigit(it.path().charAt(0)) ? "." : "";
      longer.add(new Difference(segment + dot + it.path(), it.left(), it.right()));
    }
    return longer;
  }

  /// Decodes a part. Prepends the enclosing field or key to the path of any error.
  private static PartialState within(String segment, Supplier<PartialState> part) {
    try {
      return part.get();
    } catch (CodecException e) {
      throw e.under(segment);
    }
  }

  private static CodecException unknown(String kind, String name, Collection<String> valid) {
    return new CodecException(
        "no %s %s%s (valid %1$ss: %s)"
            .formatted(
                kind,
                Excerpt.of(name),
                Suggestions.suggestion(name, valid),
                String.join(", ", new TreeSet<>(valid))));
  }
}
