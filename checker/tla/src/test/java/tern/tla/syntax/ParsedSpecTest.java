package tern.tla.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ParsedSpecTest {
  private static final String MODULE =
      """
      ---- MODULE M ----
      Limit == 5
      Unused == 7
      a \\preceq b == a = b
      Inv == /\\ Limit \\preceq 1
                => /\\ FALSE
                   /\\ TRUE
      ====
      """;

  @TempDir private Path directory = Path.of("");

  private String meaning(String text) throws IOException {
    var file = Files.writeString(directory.resolve("M.tla"), text);
    return new ParsedSpec(file, List.of()).requireValid().meaning("Inv");
  }

  @ParameterizedTest
  @CsvSource({
    "Limit == 5, Limit == 6, false",
    "a = b, a # b, false",
    "'             /\\ TRUE', '       /\\ TRUE', false",
    "Unused == 7, Unused == 8, true",
    "Limit == 5, Limit == (* a comment *) 5, true"
  })
  void theMeaningChangesOnlyWithTheDefinitionsInUse(String before, String after, boolean same)
      throws IOException {
    assertEquals(same, meaning(MODULE).equals(meaning(MODULE.replace(before, after))));
  }
}
