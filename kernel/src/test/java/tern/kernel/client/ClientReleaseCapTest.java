package tern.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Rules;
import tern.kernel.client.ClientState.Held;
import tern.kernel.client.ClientState.Standing;
import tern.kernel.client.Reaction.Say;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.session.Call;
import tern.kernel.session.Cap;

/// Tests a client that releases a file unasked.
final class ClientReleaseCapTest {
  private static final Fixture SCENE = Fixture.allowing(Kind.TRIMS, "client");
  private static final Rules RULES = SCENE.model().rules();
  private static final Event.AtClient RELEASE = new Event.ClientReleaseCap(C1, A);
  private static final Event HANDLE = new Event.HandleCapRelease(R0, C1);
  private static final ClientState START = SCENE.at(C1);

  private static TreeSet<String> violated(Fixture scene) {
    return TreeSet.ofAll(Invariants.violated(scene.model(), scene.cluster()).map(Property::name));
  }

  @Test
  void clientReleaseCapReleasesTheCapOfEachIssuer() {
    var both = START.with(R1, Standing.OPEN).put(A, R1, new Held(4, 2, 0));
    var said =
        Vector.of(
            new Say(R0, new Call.CapRelease(A, 1, 1)), new Say(R1, new Call.CapRelease(A, 4, 2)));
    assertEquals(
        new Reaction.Taken(both.released(A), said), Clients.step(RULES, both, RELEASE, null));
    assertTrue(both.released(A).authCap().isEmpty());
  }

  @Test
  void onlyAMountedClientWithACapReleasesIt() {
    for (var k : Vector.of(START.released(A), START.unmounted(), START.withBlacklisted(true))) {
      assertInstanceOf(Reaction.Disabled.class, Clients.step(RULES, k, RELEASE, null));
    }
    var uncached = new Event.ClientReleaseCap(C1, ROOT);
    assertInstanceOf(Reaction.Disabled.class, Clients.step(RULES, START, uncached, null));
  }

  @Test
  void aCapThatArrivesForAReleasedFileIsReleasedAtOnce() {
    var k = START.with(R1, Standing.OPEN).released(A);
    var arrival = new Call.CapImport(A, 3, 2, 1, new Cap.Peer(1, 1, 0, R0, 1));
    assertEquals(
        new Reaction.Taken(k, Vector.of(new Say(R1, new Call.CapRelease(A, 3, 2)))),
        Clients.step(RULES, k, new Event.ClientHandleCaps(C1, R1), arrival));
  }

  @Test
  void aReleasedFileMayHaveNoCap() {
    assertEquals(TreeSet.empty(), violated(SCENE.then(RELEASE, HANDLE)));
  }

  @Test
  void aRankMayNotKeepAReleasedCap() {
    assertEquals(TreeSet.of("CapsInv"), violated(SCENE.with(C1, k -> k.released(A))));
  }

  @Test
  void anAuthCapThatEndsWithoutAReleaseIsStillAViolation() {
    var told = SCENE.then(RELEASE, HANDLE).with(C1, _ -> START.giveUp(A, R0));
    assertEquals(TreeSet.of("KnownCapInv"), violated(told));
  }
}
