package tern.runtime.local;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.runtime.Fixtures.A;

import io.vavr.collection.TreeSet;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.runtime.JournalRecord;
import tern.runtime.wire.Bytes;
import tern.runtime.wire.Wire;
import tern.runtime.wire.WireException;

class FormatTest {
  record Old(int number) {}

  record Grown(int number, String text, TreeSet<Dir> dirs) {}

  @Test
  void aRecordMayGrowAtItsEnd() {
    var bytes = Wire.write(Grown.class, new Grown(-2, "x", TreeSet.of(A)));
    assertEquals("0101030201780303022f61", HexFormat.of().formatHex(bytes.toArray()));
    assertEquals(new Old(-2), Wire.read(Old.class, bytes));
    assertEquals(
        new Grown(7, "", TreeSet.empty()),
        Wire.read(Grown.class, Wire.write(Old.class, new Old(7))));
    assertThrows(
        WireException.class,
        () -> Wire.read(Grown.class, Bytes.of(Arrays.copyOf(bytes.toArray(), 9))));
  }

  /// Field numbers are positions and case tags come from names, so moving a field or renaming a
  /// case needs a new format version.
  @Test
  void theFieldsOfVersionOneKeepTheirNumbers() throws IOException {
    var now = new LinkedHashSet<String>();
    describe(Packet.class, now);
    describe(JournalRecord.class, now);
    var file = Path.of("src/test/resources/wire-1.txt");
    if (Boolean.getBoolean("rewrite")) {
      Files.write(file, now);
    }
    for (var pinned : Files.readAllLines(file)) {
      assertTrue(now.stream().anyMatch(line -> (line + " ").startsWith(pinned + " ")), pinned);
    }
  }

  private static void describe(Type type, Set<String> lines) {
    switch (type) {
      case ParameterizedType generic ->
          Stream.of(generic.getActualTypeArguments()).forEach(it -> describe(it, lines));
      case Class<?> it when it.isEnum() ->
          Stream.of(it.getEnumConstants())
              .forEach(
                  constant -> lines.add(it.getSimpleName() + "." + ((Enum<?>) constant).name()));
      case Class<?> it when it.isSealed() ->
          Stream.of(it.getPermittedSubclasses()).forEach(one -> describe(one, lines));
      case Class<?> it when it.isRecord() -> {
        var fields = List.of(it.getRecordComponents());
        lines.add(
            it.getSimpleName()
                + fields.stream()
                    .map(f ->
                        " "
                            + f.getName()
                            + ":"
                            + f.getGenericType().getTypeName().replaceAll("\\w+[.$]| ", ""))
                    .collect(joining()));
        fields.forEach(f -> describe(f.getGenericType(), lines));
      }
      default -> {}
    }
  }
}
