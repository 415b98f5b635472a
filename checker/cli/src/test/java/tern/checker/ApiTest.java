package tern.checker;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.conform.SameGraph;
import tern.checker.scenario.Scenario;
import tern.harness.Check;
import tern.jqwik.Schedules;
import tern.kernel.Kernel;
import tern.runtime.Storage;

/// Checks that the stable API is exactly the pinned one, and has every signature of each release.
///
/// After an intended addition, run this test with `-Drewrite=true` and review the diff of
/// `api/current`. The files of the releases never change. They allow new types, members, enum
/// constants and cases of a sealed type, but no new component of a released record.
final class ApiTest {
  private static final Path PINS = Path.of("src/test/resources/api");

  /// One class of each artifact that has stable packages.
  private static final Map<String, Class<?>> ARTIFACTS =
      Map.of(
          "kernel", Kernel.class,
          "runtime", Storage.class,
          "engine", Check.class,
          "jqwik", Schedules.class,
          "tla", SameGraph.class,
          "ceph", Scenario.class);

  private static String signatures(Class<?> member) throws IOException, URISyntaxException {
    return Signatures.stableTypes(member).stream().map(Signatures::stable).collect(joining());
  }

  /// Returns each signature in a file of pins, preceded by the name of its type.
  private static Set<String> qualified(String pins) {
    var lines = new TreeSet<String>();
    for (var type : pins.split("\n(?! )", -1)) {
      var name = type.lines().findFirst().orElse("");
      type.lines().skip(1).forEach(line -> lines.add(name + ": " + line.strip()));
    }
    return lines;
  }

  @TestFactory
  Stream<DynamicTest> theStableApiIsThePinnedOne() {
    return DynamicTest.stream(
        ARTIFACTS.entrySet().stream(),
        Map.Entry::getKey,
        artifact -> {
          var file = PINS.resolve("current", artifact.getKey() + ".txt");
          var text = signatures(artifact.getValue());
          if (Boolean.getBoolean("rewrite")) {
            Files.writeString(file, text);
          }
          assertSameLines(file, qualified(Files.readString(file)), qualified(text));
        });
  }

  @Test
  void noFurtherStableSignatureNamesAnInternalType() throws IOException, URISyntaxException {
    var found = new TreeSet<String>();
    var type = Pattern.compile("\\btern(\\.[\\w$]+)+");
    for (var member : ARTIFACTS.values()) {
      qualified(signatures(member)).stream()
          .filter(line ->
              type.matcher(line)
                  .results()
                  .map(it -> Class.forName(member.getModule(), it.group()))
                  .anyMatch(Signatures::isInternal))
          .forEach(found::add);
    }
    var file = PINS.resolve("with-internal-types.txt");
    assertSameLines(file, new TreeSet<>(Files.readAllLines(file)), found);
  }

  private static void assertSameLines(Path file, Set<String> pinned, Set<String> current) {
    var changes =
        Stream.concat(
            pinned.stream().filter(it -> !current.contains(it)).map(it -> "\n- " + it),
            current.stream().filter(it -> !pinned.contains(it)).map(it -> "\n+ " + it));
    assertEquals("", changes.collect(joining()), "the stable API differs from " + file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ae8c1ad", "cd61b71b", "3c3f7c36", "8bbea781"})
  void theStableApiIsCompatibleWith(String release) throws IOException {
    var pinned = Files.readString(PINS.resolve(release + ".txt"));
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
