package tern.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Forbids the methods `intersect`, `diff` and `union` of vavr's sets. In vavr 1.1.0, those of
/// `TreeSet` can throw, or return an unbalanced tree on which a later `remove` throws.
///
/// The test reads the sources, so that it also covers the tests and the optional modules.
final class SetOperationsTest {
  private static final Path HOME = Path.of(System.getProperty("tern.home"));

  /// A call with an argument, or a method reference. `PropertyLists` joins lists of the JDK.
  private static final Pattern USE =
      Pattern.compile(
          "\\.(?<!PropertyLists\\.)(intersect|diff|union)\\((?!\\))|::(intersect|diff|union)\\b");

  @Test
  void noModuleUsesThem() throws IOException {
    var sources = sourcesIn(HOME.resolve("kernel"));
    sources.addAll(sourcesIn(HOME.resolve("checker")));
    assertTrue(sources.removeIf(it -> it.endsWith("SetOperationsTest.java")));
    var uses = new ArrayList<String>();
    for (var source : sources) {
      var lines = Files.readAllLines(source, StandardCharsets.ISO_8859_1);
      for (int i = 0; i < lines.size(); i++) {
        if (USE.matcher(lines.get(i)).find()) {
          uses.add(HOME.relativize(source) + ":" + (i + 1));
        }
      }
    }
    assertEquals(List.of(), uses, "use retainAll, removeAll or addAll");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.intersect(b)", "ALL.diff(b)", "  .union(", "Set::union", "a::diff"})
  void eachFormOfUseIsFound(String line) {
    assertTrue(USE.matcher(line).find());
  }

  /// Returns the Java files below `directory`, except those that a build has written.
  private static List<Path> sourcesIn(Path directory) throws IOException {
    var sources = new ArrayList<Path>();
    try (var entries = Files.newDirectoryStream(directory)) {
      for (var entry : entries) {
        if (entry.toString().endsWith(".java")) {
          sources.add(entry);
        } else if (Files.isDirectory(entry) && !entry.endsWith("target")) {
          sources.addAll(sourcesIn(entry));
        }
      }
    }
    return sources;
  }
}
