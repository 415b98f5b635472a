package tern.ceph.verify.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.binding.report.Deadline;
import tern.binding.report.TraceConclusion;
import tern.ceph.codec.ModelCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.model.claims.Established;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.SpecProperties;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// Tests that a trace written by `tern liveness` is explained in the same words when read back, and
/// that a trace without a violation is explained too.
final class TraceEndingTest {
  private static Model model(String name) {
    var file = ModelFile.find(SmallModel.SPEC.resolve("models"), name);
    return ModelCodec.decode(file.config().constants());
  }

  private static List<LivenessStory.Counterexample> counterexamples(
      String model, Set<FairSource> without) {
    var run =
        new LivenessRun(without, Deadline.in(Duration.ofHours(1)), 1, LivenessRun.Progress.NONE);
    var start =
        Established.nothing(
            TraceHeader.UNKNOWN, model(model), TraceEnding.properties(), SpecProperties.NONE);
    var report = run.of(model, model(model), start).orElseThrow();
    return report.story().counterexamples(report.liveness(), _ -> TraceConclusions.Repairs.NONE);
  }

  /// Converts a behaviour to a trace, with or without its states.
  private static Trace trace(ValuePath behaviour, boolean states) {
    var steps = new ArrayList<RecordedStep>();
    if (states) {
      steps.add(new RecordedStep(1, null, behaviour.initial()));
    }
    for (var move : behaviour.moves()) {
      steps.add(
          new RecordedStep(
              steps.size() + 1, states ? null : move.call(), states ? move.next() : null));
    }
    return new Trace("t", 1, TraceHeader.UNKNOWN, steps, behaviour.repeated());
  }

  private static TraceConclusion explained(Model model, Trace trace, Set<FairSource> without) {
    var replay = TraceReplay.run(trace, new KernelMachine(model));
    var agreement = assertInstanceOf(TraceReplay.Agreement.class, replay);
    return new TraceEnding(model, without, TraceConclusions.Repairs.NONE)
        .of(agreement.behaviour().withoutStuttering());
  }

  @ParameterizedTest
  @CsvSource({
    "client-resets, ",
    "session-race, ",
    "drain, ",
    "comes-back, ",
    "stopping-recovers, ",
    "client, CHANNELS",
    "client, JOURNALS"
  })
  @Tag("exhaustive")
  void aWrittenLivenessCounterexampleGetsTheSameExplanation(String name, FairSource without) {
    Set<FairSource> unfair = without == null ? Set.of() : Set.of(without);
    var counterexamples = counterexamples(name, unfair);
    assertFalse(counterexamples.isEmpty());
    for (var counterexample : counterexamples) {
      assertTrue(counterexample.ending().bad());
      assertFalse(counterexample.ending().violated().isEmpty());
      assertEquals(
          counterexample.ending(),
          explained(model(name), trace(counterexample.behaviour(), true), unfair));
      assertEquals(
          counterexample.ending(),
          explained(model(name), trace(counterexample.behaviour(), false), unfair));
    }
  }

  @Test
  void anUnfairTraceViolatesNothing() {
    var counterexample = counterexamples("client", Set.of(FairSource.CHANNELS)).getFirst();
    var ending = explained(model("client"), trace(counterexample.behaviour(), true), Set.of());
    assertFalse(ending.bad());
    assertEquals(
        "No further step is taken. That violates no liveness property, because the trace is not weakly fair.",
        ending.headline());
    assertEquals(
        List.of(
            "In this trace r0's export of /a to r1 (attempt 1) never ends, but only because a fair action"
                + " stays enabled and is never taken: HandleExportDiscover(r1, r0).",
            "With --without channels the trace violates ExportEndsProp."),
        ending.lines());
  }

  /// Returns the ending of a trace that has only the initial state and the given `repeated` header.
  private static TraceConclusion still(OptionalInt repeated) {
    var model = model("client");
    var behaviour = new ValuePath(new KernelMachine(model).initial(), List.of(), repeated);
    return new TraceEnding(model, Set.of(), TraceConclusions.Repairs.NONE).of(behaviour);
  }

  @Test
  void aTraceWithNothingInProgressViolatesNothing() {
    assertEquals(
        "No further step is taken. That violates no liveness property:"
            + " no export, import, recovery or stop stays in progress forever.",
        still(OptionalInt.of(0)).headline());
    assertEquals(
        "The trace ends here; no property is violated.", still(OptionalInt.empty()).headline());
  }

  @Test
  void aTraceWithoutALoopIsAViolationIfItEndsStuck() {
    var counterexample = counterexamples("session-race", Set.of()).getFirst();
    var open =
        new ValuePath(counterexample.behaviour().initial(), counterexample.behaviour().moves());
    var ending = explained(model("session-race"), trace(open, true), Set.of());
    assertTrue(ending.bad());
    assertTrue(
        ending
            .headline()
            .startsWith(
                "The trace ends here. No fair action is enabled, and if no other step is taken, r0's export"),
        ending.headline());
  }

  @Test
  void aViolationBeforeTheLastStepIsReported() {
    var model = model("queue-paused");
    var machine = new KernelMachine(model);
    var file = SmallModel.SPEC.resolve("findings/paused-queue.ndjson");
    var found = TraceReplay.run(TraceFile.read(file), machine).behaviour();
    var next =
        machine.moves(found.last()).stream()
            .map(move -> {
              var moves = new ArrayList<>(found.moves());
              moves.add(move);
              return new ValuePath(found.initial(), moves);
            })
            .filter(longer -> KernelViolation.at(model, KernelMachine.path(longer)).isEmpty())
            .findFirst()
            .orElseThrow();
    var ending = new TraceEnding(model, Set.of(), TraceConclusions.Repairs.NONE).of(next);
    assertEquals(
        "✗ The last state violates nothing, but step %d violates QueueMovesInv."
            .formatted(found.moves().size()),
        ending.headline());
  }

  @Test
  void aSourceIsTreatedFairlyIfItStepsOrIsDisabled() {
    var model = model("client");
    var first = Cluster.initial(model);
    var export = first.steps(model).head();
    var discover = export.next().steps(model).head();
    var owes = export.next();
    assertEquals(
        List.of(discover.event()),
        new TraceCycle(model, List.of(owes), List.of()).denied(Set.of()));
    assertEquals(
        List.of(),
        new TraceCycle(model, List.of(owes), List.of(discover.event())).denied(Set.of()));
    assertEquals(
        List.of(), new TraceCycle(model, List.of(owes, first), List.of()).denied(Set.of()));
    assertEquals(List.of(), new TraceCycle(model, List.of(owes, first), List.of()).endless());
    assertEquals(1, new TraceCycle(model, List.of(owes), List.of()).endless().size());
  }
}
