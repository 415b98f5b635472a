package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.cli.MainTest.Outcome;

/// Checks that the protocol `reef` reaches the kernel, and survives in the files that Tern writes.
final class ProtocolReefTest {
  /// A search for a state that only Reef reaches: the export of a directory against its pin.
  private static final String FIND = "find pinned-empty \"r0 exporting /a/b\" ";

  @TempDir private Path directory = Path.of("");

  private Outcome tern(int status, String command) {
    return MainTest.tern(status, command, directory);
  }

  private void assertHas(String file, String part) throws IOException {
    var text = Files.readString(directory.resolve(file));
    assertTrue(text.contains(part), part);
  }

  @Test
  void aTraceRecordsThatItsProtocolIsReef() throws IOException {
    tern(1, FIND);
    tern(0, FIND + "--protocol reef --repair MatchCancel --trace TMP/t.ndjson");
    assertHas("t.ndjson", "\"protocol\":\"reef\",\"repairs\":[\"MatchCancel\"]");
    tern(0, "replay TMP/t.ndjson --as-test TMP/PinTest.java");
    assertHas("PinTest.java", ".onReef()");
    tern(0, "explain TMP/t.ndjson --format tla --output TMP/Pin.tla");
    assertHas("Pin.cfg", "Reef = TRUE");
    tern(1, "replay TMP/t.ndjson --protocol seed");
  }

  @Test
  void allRepairsApplyToReef() {
    tern(0, FIND + "--protocol sound --set Reef=TRUE --trace TMP/t.ndjson");
    var replayed = tern(0, "replay TMP/t.ndjson").out();
    assertTrue(replayed.contains("pinned-empty (reef+all)"), replayed);
    tern(0, "diff handover reef+all sound");
    tern(1, "diff pinned-empty reef+all sound");
  }

  @Test
  @Tag("exhaustive")
  void aCheckpointResumesUnderReef() {
    tern(2, "explore pinned-empty --protocol reef --max-states 20 --checkpoint TMP/c");
    tern(2, "explore --resume TMP/c --protocol seed");
    var resumed = tern(0, "explore --resume TMP/c").out();
    assertTrue(resumed.contains("pinned-empty reef: "), resumed);
  }

  @Test
  void aSettingThatContradictsReefIsRefused() {
    assertEquals(
        "tern: Reef=FALSE contradicts the variant reef; for Nautilus, use --protocol seed\n",
        tern(2, "explore cancel --protocol reef --set Reef=FALSE").err());
  }
}
