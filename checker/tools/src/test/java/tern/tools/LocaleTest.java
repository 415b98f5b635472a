package tern.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.binding.Installation;

/// Checks that no main source formats a number in the default locale. Even a plain `%d` has other
/// digits in some locales.
final class LocaleTest {
  /// Matches a comment, a character, or a string with any call that fixes its locale.
  private static final Pattern TOKEN =
      Pattern.compile(
          "//.*|'\\\\?.'|(?<fixed>(?:Text\\.format\\(|Locale\\.ROOT,)\\s*)?"
              + "(?<string>\"\"\"(?s:.*?)\"\"\"|\"(?:[^\"\\\\]|\\\\.)*+\")");

  private static final Pattern NUMBER = Pattern.compile("(?<!%)%[-+,.$\\d]*[def]");

  private static List<String> localised(String source) {
    return TOKEN
        .matcher(source)
        .results()
        .filter(it -> it.group("string") != null && it.group("fixed") == null)
        .map(it -> it.group("string"))
        .filter(NUMBER.asPredicate())
        .toList();
  }

  private static List<Path> sources() throws IOException {
    var sources = new ArrayList<Path>();
    try (var modules = Files.list(Installation.home().resolve("checker"))) {
      var roots =
          Stream.concat(Stream.of(Installation.home().resolve("kernel")), modules)
              .map(it -> it.resolve("src/main/java"))
              .filter(Files::isDirectory);
      for (var root : roots.toList()) {
        try (var files = Files.walk(root)) {
          files.filter(it -> it.toString().endsWith(".java")).forEach(sources::add);
        }
      }
    }
    return sources;
  }

  @Test
  void everyNumberFormatHasAFixedLocale() throws IOException {
    var sources = sources();
    assertTrue(sources.size() > 500);
    var found = new ArrayList<String>();
    for (var file : sources) {
      localised(Files.readString(file)).forEach(it -> found.add(file + ": " + it));
    }
    assertEquals(List.of(), found, "use %s, or Text.format");
  }

  @Test
  void aFormatInTheDefaultLocaleIsFound() {
    assertEquals(
        List.of("\"%,d\"", "\"r%d\""),
        localised("Text.format(\"%.1f\", \"%,d\".formatted(n)); say('\"', \"r%d\", \"%s\");"));
  }
}
