package tern.runtime.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Rank;

/// Derives the codec of a type by reflection on first use, and caches it.
final class WireCodecs {
  private static final Map<Type, WireCodec> KNOWN =
      new ConcurrentHashMap<>(
          Map.of(
              int.class,
              Scalar.INT,
              Integer.class,
              Scalar.INT,
              long.class,
              Scalar.LONG,
              Long.class,
              Scalar.LONG,
              boolean.class,
              Scalar.BOOLEAN,
              Boolean.class,
              Scalar.BOOLEAN,
              String.class,
              Scalar.TEXT,
              Bytes.class,
              Scalar.BYTES,
              Dir.class,
              Scalar.DIR,
              Rank.class,
              Scalar.RANK));

  private WireCodecs() {}

  static WireCodec of(Type type) {
    var codec = KNOWN.get(type);
    if (codec == null) {
      codec = derive(type);
      KNOWN.put(type, codec);
    }
    return codec;
  }

  private static WireCodec derive(Type type) {
    if (type instanceof ParameterizedType generic) {
      var arguments = generic.getActualTypeArguments();
      var raw = generic.getRawType();
      if (raw.equals(TreeMap.class)) {
        return new MapCodec(of(arguments[0]), of(arguments[1]));
      }
      if (List.<Type>of(Vector.class, TreeSet.class, Option.class).contains(raw)) {
        return new CollectionCodec(raw, of(arguments[0]));
      }
    } else if (type instanceof Class<?> plain) {
      if (plain.isRecord()) {
        return new BinaryRecordCodec(plain);
      }
      if (plain.isEnum() || plain.isSealed()) {
        return new CaseCodec(plain);
      }
    }
    throw new IllegalArgumentException("the wire format cannot encode " + type.getTypeName());
  }

  private enum Scalar implements WireCodec {
    INT,
    LONG,
    BOOLEAN,
    TEXT,
    BYTES,
    DIR,
    RANK;

    @Override
    public void write(Object value, Sink out) {
      switch (this) {
        case INT, LONG -> out.signed(((Number) value).longValue());
        case BOOLEAN -> out.signed((Boolean) value ? 1 : 0);
        case TEXT, DIR -> out.bytes(value.toString().getBytes(UTF_8));
        case BYTES -> out.bytes(((Bytes) value).array);
        case RANK -> out.signed(((Rank) value).number());
      }
    }

    @Override
    public Object read(Source in) {
      return switch (this) {
        case INT -> Integer.valueOf(Math.toIntExact(in.signed()));
        case LONG -> Long.valueOf(in.signed());
        case BOOLEAN -> in.signed() != 0;
        case TEXT -> in.text();
        case DIR -> new Dir(in.text());
        case BYTES -> in.rest();
        case RANK -> new Rank(Math.toIntExact(in.signed()));
      };
    }
  }

  @SuppressWarnings("unchecked") // the keys of sorted collections are comparable
  private static Comparator<Object> order(WireCodec keys) {
    Comparator<?> order =
        keys.equals(Scalar.DIR) ? Dir.ORDER : TreeSet.<String>empty().comparator();
    return (Comparator<Object>) order;
  }

  /// The codec of a `Vector`, a `TreeSet` or an `Option`, as `kind` says: the elements in order.
  private record CollectionCodec(Type kind, WireCodec element) implements WireCodec {
    @Override
    public void write(Object value, Sink out) {
      for (Object one : (Iterable<?>) value) {
        out.part(element, one);
      }
    }

    @Override
    public Object read(Source in) {
      var read = new ArrayList<Object>();
      while (in.hasMore()) {
        read.add(element.read(in.part()));
      }
      var all = Vector.ofAll(read);
      if (kind.equals(TreeSet.class)) {
        return TreeSet.ofAll(order(element), all);
      }
      return kind.equals(Option.class) ? all.headOption() : all;
    }
  }

  @SuppressWarnings("ReferenceEquality") // equals would cost as much as encoding
  private static boolean isSame(Object one, @Nullable Object other) {
    return one == other;
  }

  /// The codec of a `TreeMap`: each key, followed by its value.
  private record MapCodec(WireCodec keys, WireCodec values) implements WireCodec {
    /// Writes a map. If a value is the same object as the previous one, copies that one's bytes.
    @Override
    public void write(Object map, Sink out) {
      Object previous = null;
      int previousStart = 0;
      int previousEnd = 0;
      for (var entry : (TreeMap<?, ?>) map) {
        var key = entry._1;
        var value = entry._2;
        out.part(keys, key);
        if (isSame(value, previous)) {
          out.repeat(previousStart, previousEnd);
        } else {
          previous = value;
          previousStart = out.size();
          out.part(values, value);
          previousEnd = out.size();
        }
      }
    }

    @Override
    public Object read(Source in) {
      TreeMap<Object, Object> all = TreeMap.empty(order(keys));
      var previousPart = in;
      Object value = null;
      while (in.hasMore()) {
        var key = keys.read(in.part());
        var part = in.part();
        // If this map value has the same bytes as the previous one, reuse the decoded object. This
        // is common, because most dirfrags of a subtree are replicated on the same ranks.
        value = value != null && part.hasSameBytes(previousPart) ? value : values.read(part);
        previousPart = part;
        all = all.put(key, value);
      }
      return all;
    }
  }
}
