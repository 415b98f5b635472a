package tern.ceph.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Repair;
import tern.kernel.invariant.Guarantee;
import tern.kernel.invariant.Invariants;
import tern.tla.trace.TraceReplay;

/// Pins the violations that the repaired protocol still has at larger bounds. Repairing one makes
/// this test fail; the violation then becomes a finding.
final class OpenViolationsTest {
  private static final Path HOME = Path.of(System.getProperty("tern.home", ".."));

  @Test
  @Tag("exhaustive")
  void eachTraceShowsItsViolationAndIsInTheManual() throws IOException {
    var manual = Files.readString(HOME.resolve("docs/findings.md"));
    for (var path : StoredTraces.open()) {
      assertTrue(violates(path), path.toString());
    }
    var listed = Pattern.compile("spec/open/([\\w-]+\\.ndjson)").matcher(manual).results();
    assertEquals(
        StoredTraces.open().stream().map(it -> it.getFileName().toString()).toList(),
        listed.map(it -> it.group(1)).sorted().toList());
  }

  @Test
  void noOpenViolationConcernsOwnershipOrUpdates() {
    var serious = Guarantee.NO_LOST_UPDATE.properties();
    for (var path : StoredTraces.open()) {
      assertFalse(serious.contains(StoredTraces.violated(path)), path.toString());
    }
  }

  /// Follows a trace that once violated the repaired protocol for as long as its steps are allowed.
  /// [ContinuationTest] goes on from there.
  @ParameterizedTest
  @MethodSource("tern.ceph.fuzz.StoredTraces#repaired")
  @Tag("exhaustive")
  void aRepairedTraceViolatesNothing(Path path) {
    var trace = TraceFile.read(path);
    var model = StoredTraces.model(trace.head());
    var allowed = TraceReplay.run(trace, new KernelMachine(model)).behaviour();
    assertEquals(List.of(), KernelViolation.at(model, KernelMachine.path(allowed)));
  }

  /// These traces have no steps for an invitation.
  @ParameterizedTest
  @CsvSource({
    "readonly-importer, StopCanEndInv, RespawnReadonlyImporter",
    "holder-auth, KnownCapInv, FlushCapNotices"
  })
  void aTraceViolatesItsGuaranteeWithoutItsRepair(String name, String property, Repair repair) {
    var trace = TraceFile.read(StoredTraces.TESTS.resolve("repaired/" + name + ".ndjson"));
    var model = StoredTraces.model(trace.head(), repair, Repair.InviteClient);
    var last =
        KernelMachine.path(TraceReplay.run(trace, new KernelMachine(model)).behaviour()).last();
    assertFalse(Invariants.named(property).holds(model, last));
  }

  /// A replica holder's cap ends with a stop. The rank starts again, readmits the client, and
  /// fails.
  @Test
  void aCapThatEndedWithAnEarlierSessionIsNoViolation() {
    assertFalse(
        violates(StoredTraces.TESTS.resolve("second-session.ndjson"), Repair.FlushCapNotices));
  }

  /// Two reversed imports share a session: the first opened it, and the second will close it. The
  /// repair `AwaitReversal` forbids this order.
  @Test
  void aSessionThatAnImportIsStillLoggingIsNoViolation() {
    assertFalse(
        violates(Path.of("src/test/resources/traces/twice-reversed.ndjson"), Repair.AwaitReversal));
  }

  /// A cap that was only reconnected travels with the import message. A restarted rank may stay in
  /// a replica map although it has sent a rejoin to a third rank. An active rank may still count
  /// its own rejoin ack as missing.
  @ParameterizedTest
  @ValueSource(strings = {"equal-caps", "restarted-holder", "own-ack"})
  void storedTracesBeyondTheModelsBoundsViolateNothing(String name) {
    assertFalse(violates(Path.of("src/test/resources/traces", name + ".ndjson")));
  }

  /// Whether a trace of the repaired protocol ends in the violation that its header names.
  private static boolean violates(Path path, Repair... without) {
    var trace = TraceFile.read(path);
    var head = trace.head();
    var model = StoredTraces.model(head, without);
    var replay =
        assertInstanceOf(
            TraceReplay.Agreement.class,
            TraceReplay.run(trace, new KernelMachine(model)),
            path.toString());
    var last = KernelMachine.path(replay.behaviour()).last();
    var breach = KernelViolation.named(String.valueOf(head.violates())).orElseThrow();
    return breach.isIn(model, last, last);
  }
}
