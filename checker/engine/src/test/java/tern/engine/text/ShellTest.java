package tern.engine.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Imitates each system by the system property with its name.
@Isolated
final class ShellTest {
  private final String system = System.getProperty("os.name");

  @AfterEach
  void restore() {
    System.setProperty("os.name", system);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Linux      | a/b.cfg    | a/b.cfg
          Linux      | out\\ck    | 'out\\ck'
          Linux      | it's       | 'it'\\''s'
          Windows 11 | C:\\out\\ck | C:\\out\\ck
          Windows 11 | any died   | "any died"
          Windows 11 | Shape="a"  | "Shape=""a""\"
          Windows 11 | my out\\   | "my out\\\\"
          """)
  void aWordIsQuotedForTheShellOfTheSystem(String name, String word, String quoted) {
    System.setProperty("os.name", name);
    assertEquals(quoted, Shell.quoted(word));
  }
}
