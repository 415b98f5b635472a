package tern.checker.tools.docs;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tern.checker.tools.coverage.AllModels;

/// Checks that the package declarations and the manual agree on which packages are stable.
final class StabilityTest {
  private static final Pattern NAME = Pattern.compile("(?m)^package (tern\\.[\\w.]+);");

  private static SortedSet<Path> packages() throws IOException {
    try (var files = Files.walk(AllModels.HOME)) {
      return files
          .filter(file -> file.endsWith("package-info.java"))
          .filter(file -> file.toString().contains("src/main/java"))
          .collect(toCollection(TreeSet::new));
    }
  }

  @Test
  void everyPackageSaysWhetherItIsStable() throws IOException {
    var stable = new TreeSet<String>();
    for (var file : packages()) {
      var text = Files.readString(file);
      assertEquals(
          1,
          text.lines().filter(line -> line.matches("/// Stable: .*|@Internal")).count(),
          file.toString());
      var name = NAME.matcher(text);
      assertTrue(name.find(), file.toString());
      if (text.contains("/// Stable: ") && !name.group(1).startsWith("tern.kernel.")) {
        stable.add(name.group(1));
      }
    }
    assertEquals(stable, manual());
  }

  /// Returns the packages that the manual's table of artifacts links to.
  private static SortedSet<String> manual() throws IOException {
    var page = Files.readString(AllModels.HOME.resolve("docs/reference/library.md"));
    var table = page.substring(page.indexOf("|---|"), page.indexOf("\n## "));
    return Pattern.compile("\\[`(tern\\.[\\w.]+)`]")
        .matcher(table)
        .results()
        .map(it -> it.group(1))
        .collect(toCollection(TreeSet::new));
  }
}
