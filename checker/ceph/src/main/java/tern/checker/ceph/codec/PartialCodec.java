package tern.checker.ceph.codec;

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
import tern.checker.ceph.codec.LoggedJson.Entry;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Int;
import tern.checker.value.Value;
import tern.kernel.Dir;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.tla.support.Excerpt;
import tern.tla.support.Suggestions;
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
  private final Codec cluster;
  private final Codec mdsMap;
  private final Codec rank;

  /// The keys that a map has.
  private enum Keys {
    /// Every rank or client, in every state.
    TOTAL,
    /// Any keys.
    PARTIAL
  }

  /// The position of a value in a logged state.
  ///
  /// @param state the whole logged state
  /// @param keys the keys that a map has at this position
  private record Position(JsonNode state, Keys keys) {
    Position with(Keys other) {
      return other == keys ? this : new Position(state, other);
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
    this.cluster = codecs.of(Cluster.class);
    this.mdsMap = codecs.of(MdsMap.class);
    this.rank = codecs.of(Rank.class);
  }

  /// Decodes a state. Returns [PartialState#ANY] if the JSON says nothing.
  ///
  /// @throws CodecException if the JSON has a name or a type that no state of the model has
  public PartialState decode(JsonNode json) {
    return within("state", () -> decodePart(cluster, json, new Position(json, Keys.PARTIAL)));
  }

  private PartialState decodePart(Codec codec, JsonNode json, Position at) {
    if (json.isNull()) {
      return PartialState.ANY;
    }
    return switch (codec) {
      case RecordCodec fields -> decodeRecord(fields, json, at);
      case UnionCodec union -> decodeUnion(union, json, at);
      case MapCodec map -> decodeMap(map, json, at);
      case SequenceCodec sequence -> decodeSequence(sequence.elements(), json, at);
      default -> decodeExact(codec, json);
    };
  }

  /// Decodes a scalar or a set, which a log must give completely.
  private static PartialState decodeExact(Codec codec, JsonNode json) {
    var given =
        codec.encode(codec.decode(ValueCoercion.fit(codec.schema(), LoggedJson.value(json))));
    return actual -> Diff.between(given, codec.encode(actual));
  }

  private PartialState decodeRecord(RecordCodec codec, JsonNode json, Position at) {
    var parts = new ArrayList<PartialState>();
    for (var name : LoggedJson.keys(json)) {
      if (!codec.tag().isNone() && json.get(name).isNull()) {
        continue; // omitted, even if it is the tag or a field of another kind of record
      }
      var field = codec.field(name);
      if (field != null) {
        var keys = codec.equals(cluster) || codec.equals(mdsMap) ? Keys.TOTAL : Keys.PARTIAL;
        var part = within(name, () -> decodePart(field.codec(), json.get(name), at.with(keys)));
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

  /// Decodes one of several kinds of record. If the log does not name the kind, it may be any kind
  /// that has the logged fields.
  private PartialState decodeUnion(UnionCodec union, JsonNode json, Position at) {
    var tag = union.tagField();
    var kinds = union.alternatives();
    var parts = new HashMap<RecordCodec, PartialState>();
    if (json.hasNonNull(tag)) {
      var kind = requireNonNull(kinds.get(requireTag(json, tag, kinds.keySet())));
      parts.put(kind, decodeRecord(kind, json, at));
    } else {
      var given = new ArrayList<>(LoggedJson.keys(json));
      var known = new TreeSet<>(List.of(tag));
      kinds.values().forEach(kind -> known.addAll(kind.names()));
      given.removeIf(name -> ignored.contains(name) && !known.contains(name));
      for (var name : given) {
        if (!known.contains(name)) {
          throw unknown("field", name, known);
        }
      }
      given.removeIf(name -> json.get(name).isNull() || ignored.contains(name));
      parts.putAll(possibleKinds(kinds.values(), given, json, at));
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

  private Map<RecordCodec, PartialState> possibleKinds(
      Collection<RecordCodec> kinds, List<String> given, JsonNode json, Position at) {
    var parts = new HashMap<RecordCodec, PartialState>();
    var problem = new CodecException("no record here has all of " + String.join(", ", given));
    for (var kind : kinds) {
      try {
        if (kind.names().containsAll(given)) {
          parts.put(kind, decodeRecord(kind, json, at));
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

  private PartialState decodeMap(MapCodec map, JsonNode json, Position at) {
    var entries = json.isArray() ? positions(map, json, at) : LoggedJson.entries(json);
    if (entries.isEmpty() && !at.isTotal()) {
      return actual -> Diff.between(Value.tuple(), map.encode(actual));
    }
    var parts = new ArrayList<PartialState>();
    for (var entry : entries) {
      var key = decodeKey(map.keys(), entry.key());
      var part = within(entry.step(), () -> decodePart(map.values(), entry.json(), at));
      if (!at.isTotal() || !part.equals(PartialState.ANY)) {
        parts.add(actual -> compare(entry, part, map.values(), lookUp(actual, key)));
      }
    }
    return all(parts);
  }

  /// Returns the entries of a map that is written as an array. TLA+ and Tern write a map with the
  /// keys 1..n in this way; a state in their notation is recognised by its `#map` tags.
  private List<Entry> positions(MapCodec map, JsonNode array, Position at) {
    if (!array.isEmpty() && map.keys().schema() != ValueSchema.Atom.NUMBER) {
      throw LoggedJson.expected("an object", array);
    }
    if (!array.isEmpty() && !at.isTotal() && !at.hasMapTags()) {
      throw new CodecException(
          "an array does not show its keys; write an object, such as {\"1\": ...}");
    }
    return LoggedJson.numbered(array, at.isTotal() ? 0 : 1);
  }

  private Object decodeKey(Codec keys, Value written) {
    var key = keys.schema() == ValueSchema.Atom.NUMBER ? LoggedJson.number(written) : written;
    if (keys.equals(rank)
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
  private PartialState decodeSequence(Codec elements, JsonNode logged, Position at) {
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
      var part =
          within(entry.step(), () -> decodePart(elements, entry.json(), at.with(Keys.PARTIAL)));
      parts.add(actual -> compare(entry, part, elements, element(actual, position.number())));
    }
    if (json.isArray() || entries.isEmpty()) {
      var end = new Entry(Value.of(entries.size() + 1), JsonNodeFactory.instance.nullNode());
      parts.add(it -> compare(end, PartialState.ANY, elements, element(it, entries.size() + 1)));
    }
    return all(parts);
  }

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
  private static List<Difference> under(String step, List<Difference> differences) {
    var longer = new ArrayList<Difference>();
    for (var it : differences) {
      var dot = !it.path().isEmpty() && Character.isLetterOrDigit(it.path().charAt(0)) ? "." : "";
      longer.add(new Difference(step + dot + it.path(), it.left(), it.right()));
    }
    return longer;
  }

  private static PartialState within(String step, Supplier<PartialState> part) {
    try {
      return part.get();
    } catch (CodecException e) {
      throw e.under(step);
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
