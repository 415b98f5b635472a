package tern.checker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.cli.MainTest.Outcome;

/// Files that the first release wrote mean the same for ever.
final class ReleasedFilesTest {
  private static final String DIRECTORY = "src/test/resources/released/";

  private static Outcome tern(String... words) {
    for (int i = 0; i < words.length; i++) {
      words[i] = words[i].replaceFirst("^@", DIRECTORY);
    }
    return MainTest.tern(words);
  }

  @ParameterizedTest
  @CsvSource({
    "cancel.ndjson, 7, HandleExportCancelUnknown",
    "cancel.itf.json, 7, HandleExportCancelUnknown",
    "cancel.tlc.txt, 3, /a thaws",
  })
  void aTraceIsTheKernelsAndTellsTheSame(String file, int steps, String told) {
    var replayed = tern("replay", "--model", "cancel", "@" + file);
    assertEquals(
        "%s%s: cancel (seed), %d steps, all of them the kernel's\n"
            .formatted(DIRECTORY, file, steps),
        replayed.out());
    var explained = tern("explain", "--model", "cancel", "@" + file);
    assertTrue(explained.out().contains(told), explained.out());
  }

  @Test
  void aTraceThatALaterRepairForbidsIsReadWithoutThat() {
    var replayed = tern("replay", "@client-back.ndjson");
    assertTrue(replayed.out().endsWith("all of them the kernel's\n"), replayed.out());
    assertTrue(replayed.err().contains("read as sound-FlushUnconnected"), replayed.err());
    var explained = tern("explain", "@client-back.ndjson").out();
    assertTrue(explained.contains("all repairs but FlushUnconnected"), explained);
    var strict = tern("replay", "--protocol", "sound", "@client-back.ndjson").out();
    assertTrue(strict.contains("ExportGoSynced(r1) is not enabled"), strict);
  }

  @Test
  void aModelHasTheSameStates() {
    var explored = tern("explore", "@own.cfg").out();
    assertTrue(explored.contains("2,032 states"), explored);
  }
}
