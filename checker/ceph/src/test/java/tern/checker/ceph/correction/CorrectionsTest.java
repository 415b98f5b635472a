package tern.checker.ceph.correction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tern.checker.binding.Installation;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.ModelFile;
import tern.kernel.Dir;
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

  @Test
  void onlyTheCorrectionsThatConcernTheModelAreListed() {
    var listed = new Corrections(MODEL, 0).listed(0, "Halt(r0) is not enabled").orElseThrow();
    var first = Vector.of(Correction.values()).filter(it -> it.revision() == 1);
    assertEquals(first.mkString(", "), listed.correction());
    assertTrue(listed.text().startsWith("Halt(r0) is not enabled; the trace predates"));
  }

  @Test
  void theOnlyCandidateIsDescribed() {
    var sound = ModelFile.find(Installation.models(), "client-round").model(Protocol.SOUND);
    assertEquals(
        "ExportFrozen(r0) is not enabled; the trace predates a correction of the model, delayed-prep: "
            + Correction.DELAYED_PREP.sentence(),
        new Corrections(sound, 3).explain("ExportFrozen(r0)").orElseThrow().text());
  }

  @Test
  void aCurrentTracePredatesNoCorrection() {
    assertEquals(Optional.empty(), new Corrections(MODEL, TraceHeader.REVISION).listed(0, ""));
  }
}
