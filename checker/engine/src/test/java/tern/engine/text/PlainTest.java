package tern.engine.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;

final class PlainTest {
  @Test
  void visibleCharactersAreKept() {
    var text = "/a → r1: \"é\" \\ 日本 \uD83D\uDC1F";
    assertSame(text, Plain.of(text));
  }

  @Test
  void controlCharactersAreEscaped() {
    assertEquals("\\u001b[31mred\\u0007", Plain.of("\033[31mred\007"));
    assertEquals("a\\u000ab\\u000d\\u0009\\u009b", Plain.of("a\nb\r\t\u009B"));
  }

  @Test
  void bidiAndInvisibleCharactersAreEscaped() {
    assertEquals("a\\u202eb\\u2066\\u200b\\u2028", Plain.of("a\u202Eb\u2066\u200B\u2028"));
    assertEquals("\\U000e0041", Plain.of("\uDB40\uDC41"));
  }

  @Test
  void noncharactersAreEscaped() {
    assertEquals("\\ud800x\\uffff", Plain.of("\uD800x\uFFFF"));
  }

  @Test
  void escapingASecondTimeChangesNothing() {
    var once = Plain.of("a\033b");
    assertSame(once, Plain.of(once));
  }
}
