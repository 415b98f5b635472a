package tern.cli.traces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import tern.binding.report.TraceConclusion;
import tern.ceph.CephBinding;
import tern.ceph.TestFile;
import tern.ceph.explain.Reduction;
import tern.ceph.trace.describe.KernelMachine;
import tern.cli.command.ModelOptions;
import tern.support.UserError;
import tern.tla.trace.ValuePath;

/// Checks that each option either preserves the loop of a liveness counterexample or explains why
/// it does not apply.
final class LoopOptionsTest {
  private static final CephBinding CLIENT = new ModelOptions().choose("client");
  private static final TraceConclusion NEVER_ENDS = new TraceConclusion(true, "✗ It never ends.");

  /// Returns a behaviour of one step, which starts an export.
  private static ValuePath behaviour(OptionalInt repeated) {
    var machine = new KernelMachine(CLIENT.model());
    var moves = new ArrayList<ValuePath.Move>();
    moves.add(machine.moves(machine.initial()).getFirst());
    return new ValuePath(machine.initial(), moves, repeated);
  }

  @Test
  void replayDescribesTheLoop() {
    assertEquals("", ReplayReport.loopClause(behaviour(OptionalInt.empty())));
    assertEquals(
        "; no further step follows", ReplayReport.loopClause(behaviour(OptionalInt.of(0))));
    assertEquals("; step 1 repeats forever", ReplayReport.loopClause(behaviour(OptionalInt.of(1))));
  }

  @Test
  void asTestRejectsALivenessCounterexample() {
    var file = Path.of("loop.ndjson");
    new TestFile(Path.of("LoopTest.java")).add(file, CLIENT, behaviour(OptionalInt.empty()));
    var refused =
        assertThrows(
            UserError.class,
            () ->
                new TestFile(Path.of("LoopTest.java"))
                    .add(file, CLIENT, behaviour(OptionalInt.of(0))));
    assertEquals(
        "loop.ndjson is a liveness counterexample, which never ends; --as-test needs a finite trace",
        refused.getMessage());
  }

  @Test
  void aLoopIsReportedAsNotReduced() {
    var loop = behaviour(OptionalInt.of(0));
    var reduction = Reduction.of(CLIENT.model(), List.of(), loop);
    assertEquals(loop, reduction.behaviour());
    assertEquals(List.of("Not reduced"), List.of(reduction.sentence().split(":", 2)).subList(0, 1));
  }

  @Test
  void fewestFaultsNeedsASafetyViolation() {
    assertEquals(
        "The minimum number of faults is unknown: --fewest-faults needs a trace"
            + " whose last state violates a safety property.",
        CLIENT
            .analysis()
            .orElseThrow()
            .describeFewestFaults(behaviour(OptionalInt.of(0)), NEVER_ENDS));
  }
}
