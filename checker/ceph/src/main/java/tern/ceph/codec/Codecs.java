package tern.ceph.codec;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tern.checker.value.Value;

/// Derives the codec of a Java type from the type's structure.
final class Codecs {
  private final Map<JavaType, Codec> derived = new HashMap<>();
  private final Map<Class<?>, Tagging> taggings = new HashMap<>();
  private final Map<Class<?>, Map<String, Value>> optional = new HashMap<>();
  private boolean interning;

  /// The tag that distinguishes the alternatives of a sealed interface in TLA+.
  ///
  /// @param field the name of the field that holds the tag
  /// @param name returns the tag for an alternative
  record Tagging(String field, Function<Class<?>, String> name) {}

  Codecs() {
    put(boolean.class, Scalars.BOOLEAN);
    put(Boolean.class, Scalars.BOOLEAN);
    put(int.class, Scalars.INTEGER);
    put(Integer.class, Scalars.INTEGER);
    put(String.class, Scalars.STRING);
  }

  /// Registers a custom codec for a type whose TLA+ encoding does not follow from its structure.
  final Codecs put(Class<?> type, Codec codec) {
    derived.put(JavaType.of(type), codec);
    return this;
  }

  Codecs tag(Class<?> sealed, Tagging tagging) {
    taggings.put(sealed, tagging);
    return this;
  }

  /// Declares some components of the record `type` optional. `defaults` gives a default value for
  /// each of them, and the TLA+ record omits a component that has its default value.
  Codecs optional(Class<?> type, Map<String, Value> defaults) {
    optional.put(type, defaults);
    return this;
  }

  /// Makes the codecs that are derived after this call intern their results, so that equal values
  /// decode to the same object.
  Codecs interning() {
    interning = true;
    return this;
  }

  Codec of(Class<?> type) {
    return of(JavaType.of(type));
  }

  private Codec of(JavaType type) {
    var known = derived.get(type);
    if (known != null) {
      return known;
    }
    var codec = interning ? new InterningCodec(make(type)) : make(type);
    derived.put(type, codec);
    return codec;
  }

  /// Derives the codec of a record.
  RecordCodec record(Class<?> type, RecordCodec.Tag tag) {
    var parts = KernelReflection.parts(type);
    var defaults = optional.getOrDefault(type, Map.of());
    var fields = new ArrayList<Field>();
    for (var component : parts.components()) {
      try {
        fields.add(new Field(component, of(component.type()), defaults.get(component.name())));
      } catch (CodecException e) {
        throw e.under(component.name());
      }
    }
    return new RecordCodec(fields, tag, parts.constructor());
  }

  private Codec make(JavaType type) {
    if (!type.arguments().isEmpty()) {
      return collection(type);
    }
    var plain = type.raw();
    if (plain.isEnum()) {
      return new EnumCodec(plain);
    }
    if (KernelReflection.isRecord(plain)) {
      return record(plain, tag(plain));
    }
    var alternatives = KernelReflection.alternatives(plain);
    if (alternatives.isEmpty()) {
      throw new CodecException("no TLA+ encoding for the type " + type);
    }
    return new UnionCodec(tagging(plain), codecs(alternatives));
  }

  private Codec collection(JavaType type) {
    var arguments = type.arguments().stream().map(this::of).toList();
    if (type.raw() == TreeMap.class) {
      return new MapCodec(arguments.get(0), arguments.get(1));
    }
    if (type.raw() == TreeSet.class) {
      return new SetCodec(arguments.get(0));
    }
    if (type.raw() == Vector.class) {
      return new SequenceCodec(arguments.get(0));
    }
    throw new CodecException("no TLA+ encoding for the type " + type);
  }

  private Tagging tagging(Class<?> sealed) {
    var tagging = taggings.get(sealed);
    if (tagging == null) {
      throw new CodecException("no tag field is registered for " + sealed.getSimpleName());
    }
    return tagging;
  }

  private Map<Class<?>, RecordCodec> codecs(List<Class<?>> alternatives) {
    var codecs = new HashMap<Class<?>, RecordCodec>();
    for (var alternative : alternatives) {
      if (InterningCodec.unwrap(of(alternative)) instanceof RecordCodec codec) {
        codecs.put(alternative, codec);
      } else {
        throw new CodecException("not a record: " + alternative.getSimpleName());
      }
    }
    return codecs;
  }

  /// Returns the tag of `type` if it is an alternative of a registered sealed interface, or else
  /// `Tag.NONE`.
  private RecordCodec.Tag tag(Class<?> type) {
    return taggings.entrySet().stream()
        .filter(tagging -> tagging.getKey().isAssignableFrom(type))
        .map(Map.Entry::getValue)
        .findFirst()
        .map(tagging -> new RecordCodec.Tag(tagging.field(), tagging.name().apply(type)))
        .orElse(RecordCodec.Tag.NONE);
  }
}
