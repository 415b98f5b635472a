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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tern.checker.conform.SameGraph;
import tern.checker.scenario.Scenario;
import tern.harness.Check;
import tern.jqwik.Schedules;
import tern.kernel.Kernel;
import tern.runtime.Storage;

/// Checks that the stable API is exactly the pinned one, and has every signature of each release.
///
/// After an intended addition, run this test with `-Drewrite=true` and review the diff of
/// `api/current`. That also adds the new lines to `api/released.txt`, which has every signature
/// since 1.0 and never loses one. It allows new types, members, enum constants and cases of a
/// sealed type, but no new component of a record, and no new abstract method in a type that users
/// may extend.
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
    byType(pins).forEach((name, own) -> own.forEach(line -> lines.add(name + ": " + line)));
    return lines;
  }

  private static Map<String, Set<String>> byType(String pins) {
    var types = new TreeMap<String, Set<String>>();
    for (var type : pins.split("\n(?! )", -1)) {
      var lines = type.lines().map(String::strip).toList();
      if (!lines.isEmpty()) {
        types.put(lines.getFirst(), new TreeSet<>(lines.subList(1, lines.size())));
      }
    }
    return types;
  }

  /// Adds signatures to pins. An extensible type keeps the required methods of its first release.
  private static String merge(String pins, String signatures) {
    var types = byType(pins);
    byType(signatures)
        .forEach((name, lines) -> {
          var pinned = types.computeIfAbsent(name, _ -> new TreeSet<>());
          lines.removeIf(it -> it.startsWith(Signatures.REQUIRED) && pinned.contains("extensible"));
          pinned.addAll(lines);
        });
    return types.entrySet().stream()
        .map(it -> it.getKey() + "\n  " + String.join("\n  ", it.getValue()) + "\n")
        .collect(joining());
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

  @Test
  void theStableApiIsCompatibleWithEveryRelease() throws IOException, URISyntaxException {
    var file = PINS.resolve("released.txt");
    var pins = Files.readString(file);
    assertEquals("", breaks(pins));
    for (var member : ARTIFACTS.values()) {
      pins = merge(pins, signatures(member));
    }
    if (Boolean.getBoolean("rewrite")) {
      Files.writeString(file, pins);
    }
    assertSameLines(file, qualified(Files.readString(file)), qualified(pins));
  }

  @Test
  void aRewriteHidesNeitherARemovalNorANewAbstractMethod() {
    var released = "java.lang.Runnable\n  extensible\n  void stop()\ntern.Gone\n  class\n";
    assertEquals(
        """
        java.lang.Runnable has lost: void stop()
        java.lang.Runnable newly requires run()
        tern.Gone is missing\
        """,
        breaks(merge(released, Signatures.stable(Runnable.class))));
  }

  private static String breaks(String pins) {
    return byType(pins).entrySet().stream()
        .flatMap(it -> breaks(it.getKey(), it.getValue()).stream())
        .collect(joining("\n"));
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
