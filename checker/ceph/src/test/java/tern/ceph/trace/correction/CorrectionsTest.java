package tern.ceph.trace.correction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tern.binding.Installation;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.tla.trace.TraceHeader;

final class CorrectionsTest {
  private static final Model MODEL =
      Model.of(
          Shape.plain(
              2,
              TreeMap.of(Dir.ROOT, Dir.NONE),
              TreeMap.of(Dir.ROOT, Rank.ROOT),
              TreeMap.empty(),
              TreeSet.empty()),
          Budget.NONE,
          TreeSet.empty());

  private static final Model FAILING = MODEL.within(Budget.NONE.with(Budget.Kind.FAILURES, 1));

  private static Optional<String> candidates(Corrections corrections) {
    return corrections.explain("a step is not enabled").map(Attribution::correction);
  }

  @Test
  void onlyTheCorrectionsThatConcernTheModelAreListed() {
    assertEquals(Optional.empty(), candidates(Corrections.all(MODEL)));
    assertEquals(
        Optional.of(
            "newest-map, always-reconnect, snapshot-table, recovered-root, pending-discovers, rejoin-nonces, rejoin-ends-once"),
        candidates(Corrections.all(FAILING)));
  }

  @Test
  void aCorrectedPropertyIsListedOnlyIfItsViolationIsMissing() {
    var corrections = new Corrections(MODEL, 5);
    assertEquals(
        "halted-stop", corrections.explain("no violation", "RestInv").orElseThrow().correction());
    assertEquals(Optional.empty(), corrections.explain("no violation", "SingleOwnerInv"));
  }

  @Test
  void aTraceWithAnAddedActionDoesNotPredateItsRevision() {
    var steps = Vector.of(new Event.ReissueCaps(Rank.ROOT));
    assertEquals(Optional.empty(), candidates(Corrections.all(FAILING).after(steps)));
  }

  @Test
  void theOnlyCandidateIsDescribed() {
    var sound = ModelFile.find(Installation.models(), "client-round").model(Protocol.SOUND);
    assertEquals(
        "ExportFrozen(r0) is not enabled; the trace predates a correction of the model, delayed-prep: "
            + Correction.DELAYED_PREP.sentence,
        new Corrections(sound, 3)
            .explain("ExportFrozen(r0) is not enabled")
            .orElseThrow()
            .toString());
  }

  @Test
  void aCurrentTracePredatesNoCorrection() {
    assertEquals(Optional.empty(), candidates(new Corrections(FAILING, TraceHeader.REVISION)));
  }
}
