package tern.ceph.trace.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.ceph.trace.shrink.Schedules.A;
import static tern.ceph.trace.shrink.Schedules.R0;
import static tern.ceph.trace.shrink.Schedules.R1;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.format.TraceFile;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.session.Client;
import tern.tla.trace.TraceReplay;

final class CausalityTest {
  private static final Causality CANCEL = Causality.of(Schedules.path(Schedules.UNKNOWN_CANCEL));

  @Test
  void aDeliveryComesAfterTheSendingStep() {
    assertEquals(OptionalInt.of(1), CANCEL.sentIn(6));
    assertEquals(OptionalInt.of(3), CANCEL.sentIn(7));
    assertTrue(CANCEL.isBefore(3, 7));
  }

  @Test
  void aMapComesAfterItsPublication() {
    assertEquals(OptionalInt.of(4), CANCEL.sentIn(5));
    assertTrue(CANCEL.isBefore(4, 7));
  }

  @Test
  void stepsOfDifferentNodesWithoutAMessageHaveNoOrder() {
    assertFalse(CANCEL.isBefore(1, 4));
    assertFalse(CANCEL.isBefore(3, 6), "the discover was sent before");
  }

  @Test
  void theLastKnownStepOfANodeIsItsLatestInTheCausalPast() {
    assertEquals(0, CANCEL.lastKnown(Participant.of(R1), 3));
    assertEquals(1, CANCEL.lastKnown(Participant.of(R0), 6));
    assertEquals(3, CANCEL.lastKnown(Participant.of(R0), 7));
  }

  @Test
  void aVectorClockCountsThePastNodeByNode() {
    assertEquals(
        Map.of(Participant.of(R0), 3, Participant.of(R1), 3, Participant.monitor(), 1),
        CANCEL.clock(7));
    assertEquals(Map.of(Participant.of(R0), 3), CANCEL.clock(3));
  }

  @Test
  void aBudgetThatTwoStepsShareDoesNotOrderThem() {
    var path =
        Schedules.path(
            SmallModel.of("away").with("Pins", 2).model(),
            List.of(new Event.AuthPin(R0, Dir.ROOT), new Event.AuthPin(R1, A)));
    assertFalse(Causality.of(path).isBefore(1, 2));
  }

  @Test
  void theTimeOutOfALiveClientsSessionComesAfterTheClientHasDroppedIt() {
    var model =
        SmallModel.of("clientBack")
            .with("Exports", 2)
            .with("Failures", 1)
            .with("Standbys", 1)
            .model();
    var trace = TraceFile.read(SmallModel.SPEC.resolve("findings/denied-flush.ndjson"));
    var path = KernelMachine.path(TraceReplay.run(trace, new KernelMachine(model)).behaviour());
    var steps = path.steps().stream().map(it -> it.event()).toList();
    var c1 = new Client("c1");
    int closed =
        Causality.of(path)
            .sentIn(steps.indexOf(new Event.FindIdleSessions(R1, c1)) + 1)
            .orElseThrow();
    assertFalse(path.steps().get(closed - 2).next().clients().get(c1).get().isUnawareOf(R1));
    assertTrue(path.steps().get(closed - 1).next().clients().get(c1).get().isUnawareOf(R1));
  }

  @Test
  void aRankThatSkipsAMapComesAfterTheOneThatItTakes() {
    var path =
        Schedules.path(
            List.of(
                new Event.PublishEpoch(), new Event.PublishEpoch(), new Event.HandleMdsMap(R0, 2)));
    assertEquals(OptionalInt.of(2), Causality.of(path).sentIn(3));
  }
}
