package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.regex.Pattern;
import tern.checker.value.Fn;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Rules.Request;
import tern.kernel.Rules.Wish;
import tern.kernel.Settings;
import tern.kernel.cluster.Shape;
import tern.kernel.cluster.Shape.Link;
import tern.tla.trace.Fields;

/// Converts cluster topologies ([Shape]) to and from TLA+ records. The records have the same form
/// as the predefined topologies that the spec lists in `Shapes`.
final class ShapeCodec {
  private static final Codec SHAPE =
      KernelTypes.codecs()
          .put(Wish.class, Scalars.of(Wish.class, ShapeCodec::encodeWish, ShapeCodec::decodeWish))
          .put(
              Request.class,
              Scalars.of(Request.class, ShapeCodec::encodeRequest, ShapeCodec::decodeRequest))
          .put(Link.class, Scalars.of(Link.class, ShapeCodec::encodeLink, ShapeCodec::decodeLink))
          .of(Shape.class);

  private static final Codec SETTINGS = KernelTypes.codecs().of(Settings.class);

  /// Matches a part of a path that is empty, `.` or `..`.
  private static final Pattern BAD_NAME = Pattern.compile("/\\.{0,2}(/|$)");

  private static final Pattern OTHER_CHARACTER = Pattern.compile("[^%+,./:=@\\w~-]");

  private ShapeCodec() {}

  /// Decodes a topology, and checks that it is possible in Ceph.
  ///
  /// @throws CodecException if the topology is invalid
  static Shape decode(Value value) {
    var shape = (Shape) requireNonNull(SHAPE.decode(complete(value)));
    shape.parent().forEach(ShapeCodec::requirePath);
    if (!shape.owner().get(Dir.ROOT).contains(Rank.ROOT)) {
      throw new CodecException("the owner of / must be rank 0").under("owner");
    }
    shape.clients().keySet().forEach(client -> requireCharacters(client.name()));
    return shape;
  }

  /// Fills in the defaults for the settings that a topology omits. TLA+: `Tree`.
  private static Value complete(Value shape) {
    var key = Value.of("settings");
    return shape instanceof Fn topology
            && topology.get(key).orElse(null) instanceof Fn settings
            && SETTINGS.encode(Settings.NONE) instanceof Fn unset
        ? overridden(topology, Map.of(key, overridden(unset, Fields.mappings(settings))))
        : shape;
  }

  private static Value overridden(Fn below, Map<Value, Value> above) {
    var all = Fields.mappings(below);
    all.putAll(above);
    return Value.function(all);
  }

  /// Checks that a directory's path is valid, and begins with its parent's path. The spec orders
  /// directories by path, and needs each directory to precede its children. TLA+: `IsPath`.
  private static void requirePath(Dir dir, Dir parent) {
    if (dir.equals(Dir.ROOT)) {
      return;
    }
    var path = dir.path();
    requireCharacters(path);
    if (!path.startsWith("/") || BAD_NAME.matcher(path).find()) {
      throw new CodecException(
          "\"%s\" is not a valid path: write it like /home/ann, without //, . or .., and without / at its end"
              .formatted(path));
    }
    var begin = parent.equals(Dir.ROOT) ? "/" : parent.path() + "/";
    if (!path.startsWith(begin)) {
      throw new CodecException(
              "the path of %s must begin with %s, since it is in %s".formatted(dir, begin, parent))
          .under("parent");
    }
  }

  /// Checks that the spec can order a name. TLA+: `Characters`.
  private static void requireCharacters(String name) {
    var other = OTHER_CHARACTER.matcher(name);
    if (name.isEmpty() || other.find()) {
      throw new CodecException(
          "\"%s\" is not a valid name%s: use only A to Z, a to z, 0 to 9 and %%+,-.:=@_~"
              .formatted(
                  name,
                  name.isEmpty()
                      ? ""
                      : ", because it contains U+%04X".formatted(name.codePointAt(other.start()))));
    }
  }

  static Value encode(Shape shape) {
    return SHAPE.encode(shape);
  }

  private static Value encodeWish(Wish wish) {
    return Value.tuple(number(wish.from()), text(wish.dir()), number(wish.to()));
  }

  private static Wish decodeWish(Value value) {
    var parts = tupleOfSize(3, value);
    return new Wish(KernelTypes.rank(parts.at(1)), dir(parts.at(2)), KernelTypes.rank(parts.at(3)));
  }

  private static Value encodeRequest(Request request) {
    return Value.tuple(number(request.at()), text(request.dir()), text(request.want()));
  }

  private static Request decodeRequest(Value value) {
    var parts = tupleOfSize(3, value);
    return new Request(KernelTypes.rank(parts.at(1)), dir(parts.at(2)), dir(parts.at(3)));
  }

  private static Value encodeLink(Link link) {
    return Value.tuple(number(link.from()), number(link.to()));
  }

  private static Link decodeLink(Value value) {
    var parts = tupleOfSize(2, value);
    return new Link(KernelTypes.rank(parts.at(1)), KernelTypes.rank(parts.at(2)));
  }

  private static Value number(Rank rank) {
    return Value.of(rank.number());
  }

  private static Value text(Dir dir) {
    return Value.of(dir.path());
  }

  private static Dir dir(Value value) {
    return new Dir(Scalars.text(value));
  }

  private static Tuple tupleOfSize(int size, Value value) {
    if (value instanceof Tuple tuple && tuple.size() == size) {
      return tuple;
    }
    throw new CodecException("not a tuple of " + size + " elements: " + value);
  }
}
