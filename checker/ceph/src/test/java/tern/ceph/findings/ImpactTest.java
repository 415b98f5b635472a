package tern.ceph.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.Manifest;
import tern.kernel.Assertion;
import tern.support.UserError;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Tests the information that findings give to the operator of a cluster.
final class ImpactTest {
  private static final Path FILE = SmallModel.SPEC.resolve("findings.json");
  private static final Manifest MANIFEST =
      Manifest.read(SmallModel.SPEC.resolve("models/manifest.json"));
  private static final Findings ALL = Findings.read(FILE, MANIFEST);
  private static final List<Finding> FINDINGS = ALL.all();

  @TempDir private Path directory = Path.of("");

  private static Finding find(String name) {
    return FINDINGS.stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
  }

  /// Returns the error from reading the findings file after a change to `lost-flush`, which
  /// violates an invariant.
  private String refused(Consumer<ObjectNode> change) throws IOException {
    var json = JsonMapper.shared().readTree(Files.readString(FILE));
    for (var finding : json.get("findings")) {
      if (finding.get("name").asString().equals("lost-flush")) {
        change.accept((ObjectNode) finding);
      }
    }
    var file = Files.writeString(directory.resolve("findings.json"), json.toString());
    var error = assertThrows(UserError.class, () -> Findings.read(file, MANIFEST));
    return String.valueOf(error.getMessage()).replaceFirst("^.*?: ", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"likelihood", "circumstances", "effect", "later", "evidence"})
  void aFindingWithAMissingFieldIsRefused(String field) throws IOException {
    int at = FINDINGS.indexOf(find("lost-flush"));
    assertEquals(
        "findings[%d]: field %s is missing".formatted(at, field),
        refused(finding -> finding.remove(field)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          likelihood | expected one of everyday, occasional, rare, improbable, setting
          later      | expected one of there, moved, fixed, unread
          """)
  void anUnknownRatingIsRefused(String field, String said) throws IOException {
    int at = FINDINGS.indexOf(find("lost-flush"));
    assertEquals(
        "findings[%d].%s: %s".formatted(at, field, said),
        refused(finding -> finding.put(field, "often")));
  }

  @Test
  void aFunctionOfNoKnownComponentIsRefused() throws IOException {
    var said = refused(finding -> finding.put("function", "Balancer::tick"));
    assertTrue(
        said.contains(
            "Balancer::tick belongs to no known component; valid names: Migrator, MDCache, "),
        said);
  }

  @Test
  void everyAssertionIsInAKnownComponent() {
    assertEquals(
        List.of(),
        Arrays.stream(Assertion.values())
            .filter(assertion -> Component.of(assertion.ceph()).isEmpty())
            .toList());
  }

  /// The file need not name a function that follows from the assertion or the repair.
  @Test
  void aFindingsFunctionComesFromItsAssertionOrElseItsRepair() {
    assertEquals("MDCache::handle_cache_expire", find("late-expire").source().function());
    assertEquals("Migrator::import_reverse", find("kept-cap").source().function());
    assertEquals(Component.MDSRank, find("stops-again").source().component());
  }

  @Test
  void theSymptomOfAnAbortNamesItsFunction() {
    assertEquals(
        "A rank aborts, and a standby takes over. The assertion is in Migrator::handle_export_cancel.",
        find("unknown-cancel").seen());
  }

  @Test
  void anExceptionIsNotCalledAnAssertion() {
    assertEquals("exception: is_stale_message", find("laggy-expire").summary());
    assertTrue(find("cap-at-dead-rank").seen().contains("No assertion fails: Client::"));
  }

  @Test
  void aReproducedFindingNeedsTheFieldSeen() throws IOException {
    var said =
        refused(finding ->
            finding.withObject("/evidence").putObject("reef").put("verdict", "reproduced"));
    assertTrue(said.endsWith("].evidence.reef: field seen is missing"), said);
  }

  @Test
  void eachReleaseMustHaveAVerdict() throws IOException {
    var said = refused(finding -> finding.withObject("/evidence").remove("pacific"));
    assertTrue(said.endsWith("].evidence: field pacific is missing"), said);
  }

  @Test
  void realCephAbortsInTheFunctionThatTheModelNames() {
    int compared = 0;
    for (var finding : FINDINGS) {
      var assertion = Finding.assertion(finding.property());
      var function = finding.evidence().function();
      if (assertion.isPresent() && function.isPresent()) {
        assertEquals(function.get(), assertion.get().ceph(), finding.name());
        compared++;
      }
    }
    assertTrue(compared > 0);
  }

  @Test
  void theEvidenceIsSummarisedByVerdict() {
    assertEquals(
        "reproduced on Nautilus, Pacific, Reef and Tentacle",
        find("early-ack").evidence().summary());
    assertEquals(
        "reproduced on Nautilus; not reproduced on Pacific; fixed in Reef and Tentacle",
        find("answered-early").evidence().summary());
  }

  @Test
  void aFixAfterReefDoesNotMakeAFindingFixedToday() {
    assertEquals(FixStatus.FIXED, find("marked-sessions").source().later());
    assertEquals(FixStatus.THERE, find("marked-sessions").today());
    assertEquals(FixStatus.FIXED, find("answered-early").today());
  }
}
