package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.json.JsonMapper;

@Isolated
class ConformCommandTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  @TempDir private Path directory;

  @Test
  @Tag("exhaustive")
  void theCertificateHasTheCountsOfBothSides() {
    try (var _ = new TemporaryHome(directory)) {
      var outcome = MainTest.tern("conform", "tiny", "--json");
      assertEquals(0, outcome.status(), outcome.toString());
      var json = JSON.readTree(outcome.out());
      assertTrue(json.at("/equal").booleanValue());
      assertEquals(json.at("/specActions"), json.at("/kernelActions"));
      assertTrue(json.at("/kernelActions/HandleExportAck").intValue() > 0);
      assertEquals(32, json.at("/graphHash").stringValue().length());
      assertEquals("2.18 of 20 March 2023", json.at("/tlcVersion").stringValue());
      assertTrue(json.at("/scope/compared").toString().contains("\"RestInv\""));
      assertFalse(json.at("/scope/temporal").isEmpty());
    }
  }

  @Test
  @Tag("exhaustive")
  void aDifferenceIsReported() {
    try (var home = new TemporaryHome(directory)) {
      home.replace("spec/Dispatching.tla", "!.mds.lastTid = tid]", "!.mds.lastTid = tid + 1]");
      var outcome = MainTest.tern("conform", "tiny");
      assertEquals(1, outcome.status(), outcome.toString());
      assertEquals(
          """
          tiny seed: spec and kernel differ, after 0 equal states
          In the initial state:
          Then ExportDir(r0, /a, r1) gives different states:
            mds[0].lastTid: spec 2, kernel 1
          TLC 2.18 of 20 March 2023
          Bounds: 2 ranks, 2 directories, no client, no crash; at most 1 requested export, 1 auth pin; other
            budgets are 0.
          Not checked: whether the invariants hold, liveness.
          """,
          outcome.out());
    }
  }
}
