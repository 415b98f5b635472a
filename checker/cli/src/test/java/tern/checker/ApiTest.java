package tern.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that the stable API still has every signature of each release, as recorded by
/// [Signatures].
final class ApiTest {
  @ParameterizedTest
  @ValueSource(strings = {"ae8c1ad", "cd61b71b"})
  void theStableApiIsCompatibleWith(String release) throws IOException {
    var pinned = Files.readString(Path.of("src/test/resources/api", release + ".txt"));
    var breaks = new ArrayList<String>();
    for (var type : pinned.split("\n(?! )", -1)) {
      var lines = type.lines().map(String::strip).toList();
      if (!lines.isEmpty()) {
        breaks.addAll(breaks(lines.getFirst(), new TreeSet<>(lines.subList(1, lines.size()))));
      }
    }
    assertEquals("", String.join("\n", breaks));
  }

  private static List<String> breaks(String name, Set<String> pinned) {
    Set<String> current;
    try {
      current = Signatures.of(Class.forName(name, false, ApiTest.class.getClassLoader()));
    } catch (ClassNotFoundException _) {
      return List.of(name + " is missing");
    }
    var breaks = new ArrayList<String>();
    pinned.stream()
        .filter(line -> !line.startsWith(Signatures.REQUIRED) && !current.contains(line))
        .forEach(line -> breaks.add(name + " has lost: " + line));
    if (pinned.contains("extensible")) {
      current.stream()
          .filter(line -> line.startsWith(Signatures.REQUIRED) && !pinned.contains(line))
          .forEach(line -> breaks.add(name + " newly " + line));
    }
    return breaks;
  }
}
