package tern.tools.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class ShownOutputTest {
  @Test
  void anOmissionStandsForWholeLines() {
    var shown = new ShownOutput("...\ntwo\n...\n");
    assertTrue(shown.matches("one\ntwo\nthree\n"));
    assertTrue(shown.matches("two\n"));
    assertFalse(shown.matches("one two\n"));
    assertFalse(new ShownOutput("one\n").matches("one\ntwo\n"));
  }

  @Test
  void timesRatesAndMemoryMayDifferButCountsMayNot() {
    var shown =
        new ShownOutput("Ceph 14.2.9: 2,032   6.7  holds\n2 s, 9,100 states a second, 1.2 GiB\n");
    var actual = "Ceph 14.2.9: 2,032  10.9  holds\n0.4 s, 77 states a second, 392.9 MiB\n";
    assertTrue(shown.matches(actual));
    assertFalse(shown.matches(actual.replace("2,032", "2,033")));
    assertFalse(shown.matches(actual.replace("14.2.9", "14.2.8")));
  }

  @Test
  void anUpdateKeepsTheOmissions() {
    var shown = new ShownOutput("head of it\n...\nstep 2 sends a cancel\n...\nfound in 3 steps\n");
    var actual =
        """
        head line
        step 1 starts
        step 2 sends
        a cancel message
        step 3 ends
        reached in 3 steps
        """;
    var updated = shown.updatedTo(actual);
    assertEquals(
        "head line\n...\nstep 2 sends\na cancel message\n...\nreached in 3 steps\n", updated);
    assertTrue(new ShownOutput(updated).matches(actual));
  }

  @Test
  void anUpdateWithoutOmissionsShowsEverything() {
    assertEquals("a\nb\nc\n", new ShownOutput("x\n").updatedTo("a\nb\nc\n"));
  }

  @Test
  void anUpdateLeavesMatchingOutputAlone() {
    assertEquals("1.5 s\n", new ShownOutput("1.5 s\n").updatedTo("2.5 s\n"));
  }

  @Test
  void theRowsOfAModelMatchInEitherOrder() {
    var shown = new ShownOutput("cancel seed  2,032\ncancel sound  1,851\n");
    assertTrue(shown.matches("cancel sound  1,851\ncancel seed  2,032\n"));
    assertFalse(shown.matches("cancel sound  2,032\ncancel seed  1,851\n"));
  }
}
