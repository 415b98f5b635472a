package tern.ceph.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.ceph.model.file.Manifest.Protocol.SEED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Violation;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;
import tern.support.UserError;
import tern.tla.trace.TraceReplay;

final class FindingsTest {
  private static final Path SPEC = SmallModel.SPEC;
  private static final Manifest MANIFEST = Manifest.read(SPEC.resolve("models/manifest.json"));
  private static final Findings FINDINGS = Findings.of(SPEC);

  @TempDir private Path directory;

  /// The properties that need no finding, because another invariant reports the same bug better.
  /// The two refinements are about a step whose resulting state violates that invariant.
  /// `QuietViewInv` fails as a consequence when a directory has no authority.
  private static final Set<String> REPORTED_BY_ANOTHER =
      Set.of("OwnershipProp", "HandoverProp", "QuietViewInv");

  /// The violations that are a second symptom of a finding. The reused id of `reused-cap` can also
  /// leave the client without an auth cap, and the denial of `denied-cap` also leaves the rank with
  /// a session that the client has closed, and without the client's cap. The second reply of
  /// `answered-twice` can also lack only its dirfrag, and the abort loses the replica that the
  /// reply carries. Two candidates are the first sign of `no-owner`. The clients of `late-cap` and
  /// `denied-cap` can also wait forever for a session. A stopped rank also leaves a survivor
  /// without its rejoin ack, and the discover of `stopped-owner` stays pending.
  private static final Set<String> SECOND_SYMPTOMS =
      Set.of(
          "AwaitReversal SingleCandidateInv",
          "MatchCapExport SessionOpensInv",
          "MatchCapImport ClientCapsInv",
          "AwaitInstance KnownCapInv",
          "AwaitInstance SessionsAgreeInv",
          "AwaitInstance SessionOpensInv",
          "IgnoreRepeatedReply HandleDiscoverReplyDir",
          "IgnoreRepeatedReply ReplicaMapInv",
          "ForgetStopped QuietRecoveryInv",
          "RedirectDiscovers QuietRecoveryInv");

  private static Stream<Violation> known() {
    return MANIFEST.models().stream()
        .flatMap(entry -> Stream.ofNullable(entry.protocols().get(SEED)))
        .flatMap(seed -> seed.violations().stream());
  }

  @Test
  void everyViolationThatTheManifestExpectsIsAFinding() {
    var violated = new TreeSet<String>();
    known()
        .filter(violation -> !REPORTED_BY_ANOTHER.contains(violation.property()))
        .forEach(violation -> violated.add(violation.repair() + " " + violation.property()));
    var found = new TreeSet<>(SECOND_SYMPTOMS);
    FINDINGS.all().stream()
        .forEach(finding -> {
          var cause = finding.repair() + " " + finding.property();
          if ((finding.protocol() == SEED && finding.shortest()) || violated.contains(cause)) {
            found.add(cause);
          }
        });
    assertEquals(violated, found);
  }

  @Test
  @Tag("exhaustive")
  void aTraceThatIsCalledShortestIsShortestAcrossAllModels() {
    for (var witness : ReplayedFinding.all(SPEC, FINDINGS)) {
      var finding = witness.finding();
      if (finding.protocol() == SEED && finding.shortest()) {
        var least =
            known()
                .filter(violation -> violation.property().equals(finding.property()))
                .filter(violation -> violation.repair().equals(finding.repair().toString()))
                .min(Comparator.comparingInt(Violation::steps));
        assertEquals(least.orElseThrow().steps(), witness.length(), finding.name());
      }
    }
  }

  /// If a trace survives its repair, it shows a different bug from the one that the finding
  /// describes.
  @Test
  @Tag("exhaustive")
  void eachFindingsRepairPreventsItsViolation() {
    var left = new TreeSet<String>();
    for (var finding : FINDINGS.all()) {
      var second = finding.together();
      assertTrue(second.isEmpty() || shows(finding, repaired(finding, second)), finding.name());
      var all = Stream.concat(second.stream(), Stream.of(finding.repair())).toList();
      if (shows(finding, repaired(finding, all))) {
        left.add(finding.name());
      }
    }
    assertEquals(Set.of(), left);
  }

  /// Returns the model of a finding with repairs added.
  private static Model repaired(Finding finding, List<Repair> added) {
    var repairs = new ArrayList<>(finding.head().repairs());
    added.forEach(repair -> repairs.add(repair.toString()));
    var file = ModelFile.find(SPEC.resolve("models"), finding.model());
    return file.model(file.changed(finding.changes(), repairs));
  }

  /// Whether `model` allows a finding's trace, and the trace ends in the finding's violation.
  private static boolean shows(Finding finding, Model model) {
    var trace = TraceFile.read(ReplayedFinding.trace(SPEC.resolve("findings"), finding));
    return TraceReplay.run(trace, new KernelMachine(model))
            instanceof TraceReplay.Agreement(var behaviour)
        && KernelViolation.at(model, KernelMachine.path(behaviour)).stream()
            .anyMatch(breach -> breach.name().equals(finding.property()));
  }

  /// No invariant fails without `SkipEmptyParts`, so `ProgressTest` shows that it is needed.
  @Test
  void eachRepairHasAFindingAndEvidenceThatItIsNeeded() {
    for (var repair : EnumSet.complementOf(EnumSet.of(Repair.SkipEmptyParts))) {
      assertTrue(FINDINGS.all().stream().anyMatch(f -> f.repair() == repair), repair.toString());
      assertTrue(FINDINGS.needs().stream().anyMatch(n -> n.repair() == repair), repair.toString());
    }
  }

  private UserError refused(String json) throws IOException {
    var file = Files.writeString(directory.resolve("findings.json"), json);
    return assertThrows(UserError.class, () -> Findings.read(file, MANIFEST));
  }

  @Test
  void aFindingThatTheManifestDoesNotListIsRefused() throws IOException {
    var message =
        String.valueOf(
            refused(
                    """
                    {"findings": [{"name": "a", "consequence": "b", "property": "RestInv",
                      "repair": "MatchCancel", "model": "cancel"}], "needs": []}
                    """)
                .getMessage());
    assertTrue(
        message.endsWith(
            "findings.json:1:15: findings[0]: the manifest lists no violation of RestInv in model cancel with repair MatchCancel"),
        message);
  }

  @Test
  void aTraceThatDoesNotShowItsFindingIsRefused() throws IOException {
    var late = find("late-answer");
    var text = Files.readString(ReplayedFinding.trace(SPEC.resolve("findings"), late));
    Files.writeString(
        ReplayedFinding.trace(directory, late),
        text.lines().limit(5).reduce("", (a, b) -> a + b + "\n"));
    var model = ReplayedFinding.model(SPEC, late);
    assertEquals(
        "the trace of late-answer does not end in a violation of HandleExportDiscoverAckDir",
        assertThrows(UserError.class, () -> ReplayedFinding.read(directory, late, model))
            .getMessage());
  }

  @Test
  void aMissingTraceIsReported() {
    var late = find("late-answer");
    var model = ReplayedFinding.model(SPEC, late);
    assertEquals(
        directory.resolve("late-answer.ndjson")
            + " is missing; generate it with tern findings --write",
        assertThrows(UserError.class, () -> ReplayedFinding.read(directory, late, model))
            .getMessage());
  }

  private static Finding find(String name) {
    return FINDINGS.all().stream().filter(f -> f.name().equals(name)).findFirst().orElseThrow();
  }
}
