package tern.engine.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class PrintableTextTest {
  private static final String TEXT = "\"a\\\n\u200D\u2028\uDB40\uDC41";

  @Test
  void aStepKeepsTheFormInWhichReleasedFilesHaveIt() {
    assertEquals("\"a\\\\u000a\\u200d\u2028\\ue0041", PrintableText.ofStep(TEXT));
  }

  @Test
  void jsonKeepsItsLinesAndItsSyntax() {
    assertEquals("\"a\\\n\u200D\\u2028\\udb40\\udc41", PrintableText.ofJson(TEXT));
  }
}
