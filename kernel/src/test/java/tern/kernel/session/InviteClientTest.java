package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Repair;
import tern.kernel.client.ClientState.Standing;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;
import tern.kernel.invariant.Invariants;

/// Tests that a rank invites a client for which it has opened a session.
final class InviteClientTest {
  private static final TreeSet<Repair> SOUND = TreeSet.of(Repair.values());
  private static final Event ACCEPT = new Event.ClientHandleSession(C1, R1);

  private static Fixture of(String shape, TreeSet<Repair> repairs) {
    var budget =
        Vector.of(Kind.EXPORTS, Kind.GATHERS, Kind.TRIMS, Kind.UNMOUNTS)
            .foldLeft(Budget.NONE, (all, kind) -> all.with(kind, 1));
    var model = Model.of(Shapes.named(shape), budget, repairs);
    return new Fixture(model, Cluster.initial(model));
  }

  /// Returns a scene in which rank 1 has just opened the sessions of an import.
  private static Fixture imported(String shape, TreeSet<Repair> repairs) {
    return of(shape, repairs)
        .then(new Event.ExportDir(R0, A, R1))
        .until(R1, m -> !m.journal().isEmpty())
        .then(new Event.ImportLoggedStart(R1));
  }

  /// Returns a scene at rest, in which the client has released a cap while rank 0 gathered it. Rank
  /// 0 has then begun to export the subtree.
  private static Fixture exportAfterRelease(TreeSet<Repair> repairs) {
    return of("clientGather", repairs)
        .then(new Event.GatherCaps(R0, A), new Event.HandleGatherCaps(R1, R0))
        .then(new Event.ClientReleaseCap(C1, A), new Event.HandleCapRelease(R1, C1))
        .rest()
        .then(new Event.ExportDir(R0, A, R1))
        .rest();
  }

  @Test
  void onlyAnUnconnectedClientIsInvited() {
    assertEquals(Vector.of(new Call.Invite()), imported("client", SOUND).line(C1, R1).down());
    assertEquals(Vector.empty(), imported("clientPair", SOUND).line(C1, R1).down());
    assertEquals(
        Vector.empty(), imported("client", SOUND.remove(Repair.InviteClient)).line(C1, R1).down());
  }

  @Test
  void anInvitedClientAsksForASession() {
    var scene = imported("client", SOUND).then(ACCEPT);
    assertEquals(Standing.OPENING, scene.at(C1).sessions().get(R1).get());
    assertEquals(Vector.of(new Call.RequestOpen()), scene.line(C1, R1).up());
  }

  @Test
  void anUnmountingClientIgnoresAnInvitation() {
    var scene = imported("client", SOUND).then(new Event.ClientUnmount(C1), ACCEPT);
    assertFalse(scene.at(C1).sessions().containsKey(R1));
    assertTrue(scene.line(C1, R1).isSilent());
  }

  /// The session of an invited client never times out, so only the invitation ends this wait.
  @Test
  void anExportEndsAlthoughNoOtherRankDirectsTheClient() {
    var scene = exportAfterRelease(SOUND);
    assertTrue(scene.at(R1).dirfrag(A).auth());
    assertTrue(Invariants.violated(scene.model(), scene.cluster()).isEmpty());
  }

  @Test
  void withoutTheRepairThatExportWaitsForever() {
    var scene = exportAfterRelease(SOUND.remove(Repair.InviteClient));
    assertFalse(Invariants.named("RestInv").holds(scene.model(), scene.cluster()));
  }
}
