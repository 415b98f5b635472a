package tern.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SuggestionsTest {
  @Test
  void aHintListsAllNamesIfThereAreFew() {
    assertEquals(
        "; valid names: one, two", Suggestions.hint("three", List.of("one", "two"), "it has"));
  }

  @Test
  void aHintListsTheClosestNamesIfThereAreMany() {
    var names =
        List.of("cancel", "client-recovers", "handover", "late", "one", "recovers-again", "two");
    assertEquals(
        "; valid names include recovers-again, client-recovers, one, cancel, handover (it has them all)",
        Suggestions.hint("covers", names, "it has"));
  }
}
