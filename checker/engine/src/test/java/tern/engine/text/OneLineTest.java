package tern.engine.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class OneLineTest {
  @Test
  void linesAreJoined() {
    assertEquals("a.cfg:3: no such constant", OneLine.of("a.cfg:3:\n   no such constant\r\n"));
  }

  @Test
  void controlCharactersOfATerminalAreEscaped() {
    assertEquals("no model \\u001b[31mred\\u0007", OneLine.of("no model \u001B[31mred\u0007"));
    assertEquals("\\u009b2J \\u202efdp", OneLine.of("\u009B2J \u202Efdp"));
    assertEquals(
        "é 模型 \uD83D\uDC69\u200D\uD83D\uDCBB", OneLine.of("é 模型 \uD83D\uDC69\u200D\uD83D\uDCBB"));
    assertEquals("a\\u001b\n\tb", Plain.of("a\u001B\n\tb", "\n\t"));
  }

  @Test
  @Tag("exhaustive")
  void aLongMessageKeepsItsLocationAndCause() {
    String word = OneLine.of("a.cfg:3: " + "x".repeat(5_000_000) + " is no number");
    assertTrue(word.matches("a\\.cfg:3: x+\\.\\.\\.x+ is no number"), word);
    assertTrue(word.length() < 500, word);
    String line = OneLine.of("a.cfg:3: " + "many words ".repeat(500_000) + "are no number");
    assertTrue(line.matches("a\\.cfg:3: many words .*\\.\\.\\..* are no number"), line);
    assertTrue(line.length() <= 2000, line);
  }

  @Test
  void aCharacterIsNotCutInTwo() {
    for (String before : new String[] {"", "x"}) {
      String name = OneLine.name(before + "\uD83D\uDE00".repeat(100));
      assertEquals(name, Plain.of(name, ""));
      assertTrue(name.length() <= 80 && name.contains("..."), name);
    }
  }
}
