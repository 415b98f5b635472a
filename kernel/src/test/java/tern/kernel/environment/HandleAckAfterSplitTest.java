package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Message;
import tern.kernel.Repair;
import tern.kernel.SampleMessages;
import tern.kernel.Transition;

final class HandleAckAfterSplitTest {
  private static final Event.AtRank SPLIT = new Event.HandleAckAfterSplit(R1, R2);
  private static final Transition NEEDS_LOCK =
      disabled("LocksWithout(mds[r], Head(net[p][r]).dir, p)");

  @Test
  void handleAckAfterSplitIsDisabledWithoutRenames() {
    var answer = SampleMessages.discoverAccepted(A);
    assertEquals(
        disabled("Tree.settings.renames"), Fixture.of("away").mail(R2, R1, answer).step(SPLIT));
  }

  private static Fixture answered(Message answer, Repair... repairs) {
    return Fixture.of("awayRenames", repairs).mail(R2, R1, answer);
  }

  @Test
  void anAckForASplitDirfragAbortsTheExporter() {
    assertEquals(
        died(Assertion.HandleExportDiscoverAckDir),
        answered(SampleMessages.discoverAccepted(A)).step(SPLIT));
    assertEquals(
        died(Assertion.HandleExportPrepAckDir),
        answered(SampleMessages.prepAccepted(A)).step(SPLIT));
  }

  @Test
  void withIgnoreAckForMissingDirAnAckForASplitDirfragIsIgnored() {
    var scene = answered(SampleMessages.prepAccepted(A), Repair.IgnoreAckForMissingDir);
    assertEquals(taken(scene.at(R1)), scene.step(SPLIT));
  }

  @Test
  void aDirfragThatIsBeingExportedIsNotSplit() {
    var scene = answered(SampleMessages.discoverAccepted(A)).then(new Event.ExportDir(R1, A, R2));
    assertEquals(disabled("MaySplit(mds[r], Head(net[p][r]).dir)"), scene.step(SPLIT));
  }

  @Test
  void anExporterThatOwnsTheInodeWaitsForTheImportersReplica() {
    var answer = SampleMessages.prepAccepted(A);
    var scene = Fixture.of("thirdRenames").mail(R1, R0, answer);
    assertEquals(NEEDS_LOCK, scene.step(new Event.HandleAckAfterSplit(R0, R1)));
  }

  @Test
  void anExporterThatOwnsTheInodeDoesNotWaitForARankWithoutAReplica() {
    var declined = new Message.MExportDirDiscoverAck(1, 1, 1, A, 1, /* success= */ false);
    var scene =
        Fixture.of("thirdRenames")
            .with(R0, m -> m.withDirfrag(ROOT, f -> f.withReplicas(f.replicas().remove(R1))))
            .mail(R1, R0, declined);
    assertEquals(
        died(Assertion.HandleExportDiscoverAckDir),
        scene.step(new Event.HandleAckAfterSplit(R0, R1)));
  }

  @Test
  void anImporterThatOwnsTheInodeGrantsTheLockOnlyAfterItsAnswer() {
    var answer = SampleMessages.prepAccepted(A);
    var scene = Fixture.of("awayRenames").mail(R0, R1, answer);
    assertEquals(NEEDS_LOCK, scene.step(new Event.HandleAckAfterSplit(R1, R0)));
  }
}
