package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Fn;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.tla.trace.ValueSchema;

/// Encodes a Java record as a TLA+ record with the same fields. An alternative of a sealed
/// interface also gets a tag field that names it.
final class RecordCodec implements Codec {
  private final List<Field> fields;
  private final Tag tag;
  private final Value tagValue;
  private final Function<@Nullable Object[], Object> constructor;

  /// The fields, sorted by name as those of a TLA+ record are. The tag's name maps to no field.
  private final Map<Value, Optional<Field>> sortedFields;

  private final FunctionBuilder records = new FunctionBuilder();

  /// The extra field of a TLA+ record that tells which subtype of a sealed interface the record
  /// encodes.
  ///
  /// @param field the name of the extra field
  /// @param name the value of that field, which names the subtype
  record Tag(String field, String name) {
    static final Tag NONE = new Tag(/* field= */ "", /* name= */ "");

    boolean isNone() {
      return field.isEmpty();
    }
  }

  RecordCodec(List<Field> fields, Tag tag, Function<@Nullable Object[], Object> constructor) {
    this.fields = List.copyOf(fields);
    this.tag = tag;
    this.constructor = constructor;
    var byName = new TreeMap<Value, Optional<Field>>();
    fields.forEach(field -> byName.put(new Str(field.name()), Optional.of(field)));
    if (!tag.isNone()) {
      byName.put(new Str(tag.field()), Optional.empty());
    }
    this.sortedFields = new LinkedHashMap<>(byName);
    this.tagValue = new Str(tag.name());
  }

  Tag tag() {
    return tag;
  }

  /// Returns the field with this name, or null if there is none.
  @Nullable Field field(String name) {
    for (var field : fields) {
      if (field.name().equals(name)) {
        return field;
      }
    }
    return null;
  }

  int size() {
    return fields.size();
  }

  /// Returns the encoded components of a record, in declaration order.
  List<Value> encodeComponents(Object object) {
    return fields.stream().map(field -> field.encode(object)).toList();
  }

  /// Constructs a record from its encoded components, in declaration order.
  Object decodeComponents(List<Value> values) {
    if (values.size() != fields.size()) {
      throw new CodecException("expected values for " + names() + ", found " + values);
    }
    var arguments = new @Nullable Object[fields.size()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = fields.get(i).decode(values.get(i));
    }
    return construct(arguments);
  }

  /// Throws a [CodecException] if `value` is not valid for the named component.
  void check(String component, Value value) {
    fields.stream().filter(field -> field.name().equals(component)).forEach(f -> f.decode(value));
  }

  @Override
  public Value encode(@Nullable Object object) {
    var names = new ArrayList<Value>(sortedFields.size());
    var values = new ArrayList<Value>(sortedFields.size());
    sortedFields.forEach((name, field) -> {
      var value =
          field.isPresent() ? field.get().encodeIfPresent(requireNonNull(object)) : tagValue;
      if (value != null) {
        names.add(name);
        values.add(value);
      }
    });
    return records.build(names, values);
  }

  @Override
  public Object decode(Value value) {
    if (!(value instanceof Fn record)) {
      throw new CodecException("not a record: " + value);
    }
    requireTagAndNoOtherFields(record);
    var arguments = new @Nullable Object[fields.size()];
    for (int i = 0; i < arguments.length; i++) {
      var field = fields.get(i);
      arguments[i] =
          field.decode(
              field.isLeftOut(record)
                  ? requireNonNull(field.defaultValue())
                  : get(record, field.name()));
    }
    return construct(arguments);
  }

  /// Throws a [CodecException] if a record has the wrong tag, or more fields than this type.
  private void requireTagAndNoOtherFields(Fn record) {
    int expected = 0;
    for (var field : fields) {
      expected += field.isLeftOut(record) ? 0 : 1;
    }
    if (!tag.isNone()) {
      var name = Scalars.text(get(record, tag.field()));
      if (!name.equals(tag.name())) {
        throw new CodecException("expected \"%s\", found \"%s\"".formatted(tag.name(), name))
            .under(tag.field());
      }
      expected++;
    }
    if (record.size() > expected) {
      throw new CodecException("expected only the fields " + names() + ", found " + record.keys());
    }
  }

  @Override
  public ValueSchema.RecordOf schema() {
    var schemas = new TreeMap<String, ValueSchema>();
    fields.forEach(field -> schemas.put(field.name(), field.schema()));
    if (!tag.isNone()) {
      schemas.put(tag.field(), ValueSchema.Atom.OTHER);
    }
    return new ValueSchema.RecordOf(schemas);
  }

  static Value get(Fn record, String name) {
    return record
        .get(new Str(name))
        .orElseThrow(() -> new CodecException("the field is missing").under(name));
  }

  List<String> names() {
    return fields.stream().map(Field::name).toList();
  }

  private Object construct(@Nullable Object[] arguments) {
    try {
      return constructor.apply(arguments);
    } catch (CodecException e) {
      throw e;
    } catch (IllegalArgumentException e) {
      throw new CodecException(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      throw new CodecException(String.valueOf(e));
    }
  }
}
