package tern.ceph.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.value.Value;
import tern.kernel.Dir;
import tern.kernel.cluster.Shape;
import tern.kernel.cluster.Shapes;
import tern.tla.trace.Fields;

/// Tests the paths of a topology that a user has written.
final class ShapeCodecTest {
  /// Decodes the topology `one` with a further directory in the root.
  private static Shape with(String path) {
    var one = Fields.field(named(), "one");
    var sizing = Fields.field(one, "sizing");
    var sizes = put(Fields.field(sizing, "size"), path, Value.of(0));
    var parents = put(Fields.field(one, "parent"), path, Value.of("/"));
    return ShapeCodec.decode(
        put(put(one, "parent", parents), "sizing", put(sizing, "size", sizes)));
  }

  private static Value put(Value function, String key, Value value) {
    Map<Value, Value> mappings = Fields.mappings(function);
    mappings.put(Value.of(key), value);
    return Value.function(mappings);
  }

  private static String refusal(String path) {
    return String.valueOf(assertThrows(CodecException.class, () -> with(path)).getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/home/", "//", "//home", "/a//b", "/.", "/..", "/a/../b", "home"})
  void aPathThatIsNotCanonicalIsRefused(String path) {
    assertEquals(
        "\"%s\" is not a valid path: write it like /home/ann, without //, . or .., and without / at its end"
            .formatted(path),
        refusal(path));
  }

  @Test
  void aPathMaySkipALevel() {
    assertEquals(Dir.ROOT, with("/home/ann").parent().get(new Dir("/home/ann")).get());
  }

  @ParameterizedTest
  @CsvSource({"/jos\u00e9, 00E9", "/jose\u0301, 0301", "'/home ', 0020", "/a\u00a0b, 00A0"})
  void aCharacterThatTheSpecCannotOrderIsNamed(String path, String code) {
    assertEquals(
        "\"%s\" is not a valid name, because it contains U+%s: use only A to Z, a to z, 0 to 9 and %%+,-.:=@_~"
            .formatted(path, code),
        refusal(path));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/.snap", "/...", "/a.", "/Z%+,-.:=@_~9"})
  void aNameMayHaveDots(String path) {
    assertEquals(Dir.ROOT, with(path).parent().get(new Dir(path)).get());
  }

  @Test
  void everyNamedTopologyIsValid() {
    var named = named();
    Shapes.all()
        .forEach(
            (name, shape) -> assertEquals(shape, ShapeCodec.decode(Fields.field(named, name))));
  }

  /// Returns all named topologies, encoded like the spec's `Shapes`.
  static Value named() {
    var shapes = new TreeMap<String, Value>();
    Shapes.all().forEach(shape -> shapes.put(shape._1, ShapeCodec.encode(shape._2)));
    return Value.record(shapes);
  }
}
