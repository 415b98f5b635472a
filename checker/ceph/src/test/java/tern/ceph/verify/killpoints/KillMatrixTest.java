package tern.ceph.verify.killpoints;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.claims.Established;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.SpecProperties;
import tern.ceph.verify.liveness.TraceEnding;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

final class KillMatrixTest {
  private static final String PINS =
      """
      {
       "unreached": [{"exporter": 4, "importers": [1, 5]}],
       "complaints": {
        "seed": [{"exporter": 10, "importer": 0, "what": ["AuthBitInv"]}],
        "sound": []
       }
      }
      """;

  @TempDir private Path directory = Path.of("");

  private ExpectedKillResults pins(String text, String protocol) throws IOException {
    var file = directory.resolve("killpoints.json");
    Files.writeString(file, text);
    return ExpectedKillResults.read(file, protocol);
  }

  private static KillResult cell(int exporter, int importer, int dead, Owner... owners) {
    var ends = new EnumMap<Owner, Integer>(Owner.class);
    for (var owner : owners) {
      ends.put(owner, 1);
    }
    return new KillResult(
        new KillPointPair(exporter, importer), 9, dead, ends, new TreeSet<>(), false);
  }

  private static List<String> differences(ExpectedKillResults pins, KillResult... cells) {
    return pins.differences(new KillMatrix(List.of(cells)));
  }

  @Test
  void killPointsAreTestedAloneAndInExporterImporterPairs() {
    assertEquals(14 * 11 - 1, KillPointPair.all().size());
    assertEquals("10 ExportLogged x 8 ImportAckSent", new KillPointPair(10, 8).toString());
    assertEquals("3 ImportPrepping", new KillPointPair(0, 3).toString());
  }

  @Test
  @Tag("exhaustive")
  void everyPairOfKillPointsHasItsKnownOwnersInNautilus() {
    var model =
        ModelFile.find(SmallModel.SPEC.resolve("models"), "killpoints").model(Protocol.SEED);
    var matrix = KillMatrix.of(model, KillPointPair.all(), 2, (_, _, _) -> {});
    var pins = ExpectedKillResults.read(SmallModel.SPEC.resolve("killpoints.json"), "seed");
    assertEquals(List.of(), pins.differences(matrix));
    assertEquals(
        """
        none A A A A A A A A/B B -
        1 A - - - - - - - - - -
        2 A A A - - - - - - - -
        3 A - A - - - - - - - -
        4 A - A A A - - - - - A
        5 A - - - A - - - - - A
        6 A - - - A - - - - - A
        7 A - - - A - - - - - A
        8 A! - - - A A A A A - A
        9 A! - - - - - - - A - A
        10 A/B! - - - - - - - A/B B A
        11 B - - - - - - - B B -
        12 B - - - - - - - B B -
        13 B - - - - - - - B B -
        """,
        new MatrixText(
                "killpoints",
                Established.nothing(
                    TraceHeader.UNKNOWN, model, TraceEnding.properties(), SpecProperties.NONE),
                model,
                matrix,
                pins)
            .lines().stream()
                .map(line -> line.strip().replaceAll(" +", " ") + "\n")
                .filter(line -> line.matches("(none|\\d+)( [-AB/!]+)+\n"))
                .collect(joining()));
  }

  @Test
  void authorityMovesWhenTheExportIsDurable() {
    assertEquals(Set.of(Owner.EXPORTER), OutcomeMatrix.owners(new KillPointPair(9, 8)));
    assertEquals(
        EnumSet.of(Owner.EXPORTER, Owner.IMPORTER), OutcomeMatrix.owners(new KillPointPair(10, 8)));
    assertEquals(Set.of(Owner.IMPORTER), OutcomeMatrix.owners(new KillPointPair(11, 8)));
    assertEquals(Set.of(Owner.EXPORTER), OutcomeMatrix.owners(new KillPointPair(0, 7)));
    assertEquals(Set.of(Owner.IMPORTER), OutcomeMatrix.owners(new KillPointPair(0, 9)));
  }

  @Test
  void anOwnerThatTheProtocolDoesNotAllowIsAComplaint() {
    assertEquals(List.of(), cell(9, 0, 1, Owner.EXPORTER).complaints());
    assertEquals(List.of("owner B"), cell(9, 0, 1, Owner.IMPORTER).complaints());
    assertEquals(List.of("owner nobody"), cell(11, 0, 1, Owner.NOBODY).complaints());
    assertEquals(List.of("no end"), cell(9, 0, 1).complaints());
    assertEquals(List.of(), cell(9, 9, 0).complaints());
  }

  @Test
  void resultsAreComparedWithThePinnedOnes() throws IOException {
    var pins = pins(PINS, "sound");
    assertEquals(List.of(), differences(pins, cell(4, 1, 0), cell(4, 2, 3, Owner.EXPORTER)));
    assertEquals(
        List.of(
            "4 ExportPrepSent x 1 ImportDiscovering: reachable, but expected to be unreachable",
            "4 ExportPrepSent x 2 ImportDiscoverAckSent: unreachable, but expected to be reachable"),
        differences(pins, cell(4, 1, 2, Owner.EXPORTER), cell(4, 2, 0)));
    assertEquals(List.of(), differences(ExpectedKillResults.NONE, cell(4, 2, 0)));
  }

  @Test
  void exactlyTheKnownComplaintsMustOccur() throws IOException {
    var pins = pins(PINS, "seed");
    var wrong =
        new KillResult(
            new KillPointPair(10, 0),
            9,
            1,
            Map.of(Owner.EXPORTER, 1),
            new TreeSet<>(Set.of("AuthBitInv", "AuditInv")),
            false);
    assertEquals(List.of("10 ExportLogged: unexpected: AuditInv"), differences(pins, wrong));
    assertEquals(
        List.of("10 ExportLogged: expected but not found: AuthBitInv"),
        differences(pins, cell(10, 0, 1, Owner.EXPORTER)));
  }

  @Test
  void anErrorInThePinnedResultsIsReported() {
    var error = assertThrows(UserError.class, () -> pins("{\"unreached\": []}", "seed"));
    var message = String.valueOf(error.getMessage());
    assertTrue(message.endsWith("field complaints is missing"), message);
  }

  @Test
  void withoutStandbysTheJournalsDetermineTheOwner() {
    var model = SmallModel.of("bystander").with("Exports", 1).model();
    var cell = KillRun.cell(model, new KillPointPair(11, 0), 1, (_, _, _, _) -> {});
    assertTrue(cell.isReached());
    assertEquals("B", cell.owners());
    assertEquals(List.of(KillRun.NOT_BACK), cell.complaints());
    assertFalse(KillRun.cell(model, new KillPointPair(11, 10), 1, (_, _, _, _) -> {}).isReached());
  }

  @Test
  void aFailedAssertionAfterTheCrashIsAComplaint() {
    var model = ModelFile.find(SmallModel.SPEC.resolve("models"), "renamed").model(Protocol.SEED);
    var cell = KillRun.cell(model, new KillPointPair(0, 2), 1, (_, _, _, _) -> {});
    assertTrue(cell.complaints().contains("HandleExportDiscoverAckDir"), cell.toString());
  }
}
