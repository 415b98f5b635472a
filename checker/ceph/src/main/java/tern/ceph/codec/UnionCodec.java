package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Fn;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.tla.trace.ValueSchema;

/// Encodes an instance of a sealed interface as a TLA+ record. The record has the fields of the
/// instance's class, and a tag field that names that class.
final class UnionCodec implements Codec {
  private final Codecs.Tagging tagging;
  private final Map<String, RecordCodec> alternatives;
  private final Map<Class<?>, RecordCodec> byClass = new HashMap<>();

  UnionCodec(Codecs.Tagging tagging, Map<Class<?>, RecordCodec> alternatives) {
    this.tagging = tagging;
    this.alternatives = new HashMap<>();
    this.byClass.putAll(alternatives);
    alternatives.values().forEach(codec -> this.alternatives.put(codec.tag().name(), codec));
  }

  String tagField() {
    return tagging.field();
  }

  /// Returns the codec of each alternative, by its tag.
  Map<String, RecordCodec> alternatives() {
    return alternatives;
  }

  /// Returns the codec of the alternative that `object` belongs to.
  RecordCodec alternative(Object object) {
    return requireNonNull(byClass.get(object.getClass()));
  }

  @Override
  public Value encode(@Nullable Object object) {
    return alternative(requireNonNull(object)).encode(object);
  }

  @Override
  public Object decode(Value value) {
    if (!(value instanceof Fn record)) {
      throw new CodecException("not a record: " + value);
    }
    var name = RecordCodec.get(record, tagging.field());
    var alternative = name instanceof Str text ? alternatives.get(text.text()) : null;
    if (alternative == null) {
      throw new CodecException("no such alternative: " + name).under(tagging.field());
    }
    return alternative.decode(value);
  }

  @Override
  public ValueSchema schema() {
    var schemas = new HashMap<String, ValueSchema.RecordOf>();
    alternatives.forEach((name, codec) -> schemas.put(name, codec.schema()));
    return new ValueSchema.OneOf(tagging.field(), schemas);
  }
}
