package tern.kernel.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.asking;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.send;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.Repair;
import tern.kernel.SampleMessages;
import tern.kernel.Transition;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;

final class RetryDiscoverPathTest {
  private static final Event.AtRank RETRY = new Event.RetryDiscoverPath(R1);
  private static final Context CONTEXT = new Context.RetryDiscoverPath(ROOT, A);

  private static Fixture single() {
    return Fixture.of("one").with(R1, m -> m.withContexts(Vector.of(CONTEXT)));
  }

  private static Mds drained(Fixture scene) {
    return scene.at(R1).withContexts(Vector.empty());
  }

  @Test
  void aRetryAsksTheSoleAuthority() {
    assertEquals(
        taken(
            asking(drained(single()), R0, ROOT, false, A),
            send(R0, SampleMessages.discoverOfPath(ROOT, A))),
        single().step(RETRY));
  }

  @Test
  void aRetryWaitsAgainWhileTheAuthorityIsAmbiguous() {
    var scene =
        single().with(R1, m -> m.withDirfrag(ROOT, f -> f.withDirAuth(new DirAuth(R0, R1))));
    var waiter = new Waiter(On.SingleAuth, TreeSet.of(ROOT), CONTEXT);
    assertEquals(taken(drained(scene).withWaiting(Vector.of(waiter))), scene.step(RETRY));
  }

  @Test
  void aRankThatOwnsTheDirfragByNowDoesNotAskItself() {
    var scene = Fixture.of("one").with(R0, m -> m.withContexts(Vector.of(CONTEXT)));
    assertEquals(
        taken(scene.at(R0).withContexts(Vector.empty())),
        scene.step(new Event.RetryDiscoverPath(R0)));
  }

  @Test
  void reefAsksItselfAndAbortsUnlessRepaired() {
    assertEquals(died(Assertion.HandleDiscoverSelf), retryAtReefOwner(Fixture.of("one")));
    var repaired = Fixture.of("one", Repair.SkipOwnDiscover);
    assertEquals(taken(repaired.at(R0)), retryAtReefOwner(repaired));
  }

  private static Transition retryAtReefOwner(Fixture start) {
    return new Fixture(start.model().withReef(true), start.cluster())
        .with(R0, m -> m.withContexts(Vector.of(CONTEXT)))
        .step(new Event.RetryDiscoverPath(R0));
  }

  @Test
  void aDirfragThatIsGoneIsNotAskedAbout() {
    var scene = single().with(R1, m -> m.withCache(m.cache().remove(ROOT)));
    assertEquals(taken(drained(scene)), scene.step(RETRY));
  }
}
