package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.SampleMessages;
import tern.kernel.cache.DirAuth;

final class AuthUnpinTest {

  private static final Event.AtRank UNPIN = new Event.AuthUnpin(R0, A);

  @Test
  void aRequestThatEndsDropsItsPin() {
    var start = Fixture.of("one");
    assertEquals(taken(start.at(R0)), start.then(new Event.AuthPin(R0, A)).step(UNPIN));
  }

  @Test
  void droppingTheLastPinQueuesTheWaitersForTheFreeze() {
    var scene =
        Fixture.of("one")
            .then(new Event.AuthPin(R0, A), new Event.ExportDir(R0, A, R1))
            .mail(R1, R0, SampleMessages.discoverAccepted(A))
            .then(new Event.HandleExportDiscoverAck(R0, R1));
    var expected =
        scene
            .at(R0)
            .withClientPins(TreeSet.empty())
            .withDirfrag(
                A, f -> f.addAuthPins(-2).withFreeze(A, true).withDirAuth(new DirAuth(R0, R0)))
            .withWaiting(Vector.empty())
            .withContexts(Vector.of(new Context.ExportFrozen(A, 1)));
    assertEquals(taken(expected), scene.step(UNPIN));
  }

  @Test
  void authUnpinIsDisabledWithoutARequest() {
    assertEquals(disabled("d \\in mds[r].clientPins"), Fixture.of("one").step(UNPIN));
  }

  @Test
  void droppingAMissingPinAbortsTheRank() {
    var scene = Fixture.of("one").with(R0, m -> m.withClientPins(TreeSet.of(A)));
    assertEquals(died(Assertion.AuthUnpinUnpinned), scene.step(UNPIN));
  }
}
