package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.testing.Sharded;

/// Tests other orders of the finding `no-owner`, in traces from before its repair.
final class LostOwnerTest {
  @ParameterizedTest
  @CsvSource({
    "two-candidates, HandoverProp is violated",
    "no-owner-late-start, DurableOwnerInv is violated",
    "stale-owner, QuietViewInv is violated",
  })
  @Tag("exhaustive")
  @Sharded(3)
  void aTraceShowsItsBugAndTheRepairRefusesIt(String name, String violation) {
    var file = "../ceph/src/test/resources/traces/" + name + ".ndjson";
    var explained = MainTest.tern("explain", file);
    assertTrue(explained.err().contains("sound-AwaitReversal"), explained.err());
    assertTrue(explained.out().replaceAll("\\s+", " ").contains(violation), explained.out());
    var repaired = MainTest.tern("replay", "--protocol", "sound", file);
    assertEquals(1, repaired.status());
    assertTrue(
        repaired.out().matches("(?s).*: HandleCacheRejoin\\S+ \\S+ is not allowed.*"),
        repaired.out());
  }
}
