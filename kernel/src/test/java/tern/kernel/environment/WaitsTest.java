package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import tern.kernel.Context;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;
import tern.kernel.exporting.Export;

/// Tests requests that keep an auth pin while they wait for an enclosing subtree: the second case
/// in Ceph's comment on the detection of stale freezes.
final class WaitsTest {
  private static final Event.AtRank WAIT = new Event.WaitWithPin(R1, B, A);

  /// Applies events that are not optional, except those that end a request, until rank 1's state
  /// passes the test.
  private static Fixture on(Fixture scene, Predicate<Mds> holds) {
    var now = scene;
    while (!holds.test(now.at(R1))) {
      var cluster = now.cluster();
      var next =
          cluster
              .steps(now.model())
              .find(s -> cluster.isOwed(s.event()) && !(s.event() instanceof Event.AuthUnpin));
      now = new Fixture(now.model(), next.get().next());
    }
    return now;
  }

  /// Returns a scene in which a request keeps /a/b from freezing for its export to rank 0, and rank
  /// 1 has imported the enclosing /a.
  private static Fixture around() {
    var inside =
        Fixture.of("aroundFor").then(new Event.AuthPin(R1, B), new Event.ExportDir(R1, B, R0));
    var freezing = on(inside, m -> m.exports().get(B).exists(Export.Freezing.class::isInstance));
    return on(
        freezing.then(new Event.ExportDir(R0, A, R1)),
        m -> m.dirfrag(A).auth() && m.imports().isEmpty());
  }

  private static Fixture freezing() {
    return around().then(new Event.ExportDir(R1, A, R0));
  }

  /// Returns a scene in which the enclosing /a has frozen, since the request has no auth pin there,
  /// while /a/b is still freezing.
  private static Fixture frozen() {
    return on(freezing(), m -> m.dirfrag(A).frozen() && !m.draining());
  }

  @Test
  void waitWithPinKeepsThePinUntilTheUnfreeze() {
    var scene = frozen();
    var m = scene.at(R1);
    var waiter = new Waiter(On.Unfreeze, TreeSet.of(A), new Context.RetryRequest(B, A));
    assertEquals(
        taken(
            m.withClientPins(TreeSet.empty())
                .withRequests(TreeMap.of(B, R1))
                .withWaiting(m.waiting().append(waiter))),
        scene.step(WAIT));
    assertEquals(
        disabled("d \\in mds[r].clientPins"),
        scene.then(WAIT).step(new Event.AuthUnpin(R1, B)),
        "it does not end before");
  }

  /// A request drops its auth pins before it waits for a subtree that is only freezing.
  @Test
  void waitWithPinNeedsAListedRequestAndAFrozenSubtree() {
    assertEquals(disabled("IsKeptFrom(m, x)"), around().step(WAIT));
    assertEquals(disabled("IsKeptFrom(m, x)"), freezing().step(WAIT));
    assertEquals(
        disabled("d \\in m.clientPins"), frozen().then(new Event.AuthUnpin(R1, B)).step(WAIT));
    assertEquals(
        disabled("<<r, d, x>> \\in Tree.requests"),
        frozen().step(new Event.WaitWithPin(R1, B, ROOT)));
  }

  /// The enclosing subtree migrates and unfreezes, so the request ends and the inner subtree can
  /// freeze. No export is cancelled.
  @Test
  void retryRequestEndsWhenTheEnclosingSubtreeIsExported() {
    var scene = frozen().then(WAIT);
    assertInstanceOf(Export.Freezing.class, scene.at(R1).exportOf(B));
    var gone = on(scene, m -> !m.exports().containsKey(A));
    assertEquals(
        Vector.of(new Context.RetryRequest(B, A)),
        gone.at(R1).contexts().filter(Context.RetryRequest.class::isInstance));
    var rest = gone.rest();
    assertEquals(TreeMap.empty(), rest.at(R1).exports());
    assertEquals(TreeMap.empty(), rest.at(R1).requests());
    assertEquals(false, rest.at(R1).dirfrag(B).auth(), "/a/b has gone, too");
  }

  /// Returns a copy in which the waiting request at rank 1 is queued for a retry.
  private static Fixture woken(Fixture scene) {
    var context = new Context.RetryRequest(B, A);
    return scene.with(
        R1,
        x ->
            x.withWaiting(x.waiting().filter(w -> !w.context().equals(context)))
                .withContexts(Vector.of(context)));
  }

  @Test
  void retryRequestWaitsAgainIfTheTreeIsFrozenOnceMore() {
    var scene = frozen().then(WAIT);
    var m = scene.at(R1).withContexts(Vector.empty());
    assertEquals(taken(m), woken(scene).step(new Event.RetryRequest(R1)));
  }

  @Test
  void retryRequestDropsItsPinIfTheTreeOnlyFreezes() {
    var scene =
        woken(frozen().then(WAIT)).with(R1, m -> m.withDirfrag(A, f -> f.withFreeze(A, false)));
    var after = scene.then(new Event.RetryRequest(R1)).at(R1);
    assertEquals(TreeMap.empty(), after.requests());
    assertEquals(true, after.dirfrag(B).frozen(), "nothing else has kept /a/b from it");
  }
}
