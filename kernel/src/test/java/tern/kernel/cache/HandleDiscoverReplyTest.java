package tern.kernel.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.C;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.asking;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.send;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;

final class HandleDiscoverReplyTest {
  private static final Event.AtRank REPLY = new Event.HandleDiscoverReply(R1, R0);
  private static final Context CONTEXT = new Context.RetryDiscoverPath(ROOT, A);
  private static final TreeMap<Dir, Integer> NO_DIRS = TreeMap.empty();
  private static final TreeSet<Dir> NO_INODES = TreeSet.empty();

  /// Returns a scene in which rank 1 caches /a and the inode of /a/b, and waits for the condition
  /// `on` at `d`.
  private static Fixture waiting(String shape, On on, Dir d) {
    return Fixture.of(shape)
        .with(
            R1,
            m ->
                m.withCache(m.cache().put(A, Dirfrag.replica(DirAuth.INHERIT, 1)))
                    .withInodes(m.inodes().put(A, TreeSet.empty()).put(B, TreeSet.empty()))
                    .withWaiting(Vector.of(new Waiter(on, TreeSet.of(d), CONTEXT))));
  }

  private static Mds queued(Mds m) {
    return m.withWaiting(Vector.empty()).withContexts(Vector.of(CONTEXT)).withDraining(true);
  }

  private static Message dirfrag(Dir d, int nonce) {
    return new Message.MDiscoverReply(
        0,
        1,
        1,
        d,
        /* wantsBaseDir= */ true,
        Dir.NONE,
        TreeMap.of(d, nonce),
        NO_INODES,
        Rank.UNKNOWN,
        /* error= */ false);
  }

  @Test
  void aDiscoveredInodeIsCachedAndWakesItsWaiters() {
    var found =
        new Message.MDiscoverReply(
            0,
            1,
            1,
            ROOT,
            /* wantsBaseDir= */ false,
            A,
            NO_DIRS,
            TreeSet.of(A),
            Rank.UNKNOWN,
            /* error= */ false);
    var scene =
        Fixture.of("one")
            .with(R1, m -> m.withWaiting(Vector.of(new Waiter(On.Dentry, TreeSet.of(A), CONTEXT))))
            .mail(R0, R1, found);
    var m = scene.at(R1);
    assertEquals(
        taken(queued(m.withInodes(m.inodes().put(A, TreeSet.empty())))), scene.step(REPLY));
  }

  @Test
  void aDirfragOfItsInodesOwnerInherits() {
    var scene = waiting("nested", On.Dir, B).mail(R0, R1, dirfrag(B, 3));
    var m = scene.at(R1);
    assertEquals(
        taken(queued(m.withCache(m.cache().put(B, Dirfrag.replica(DirAuth.INHERIT, 3))))),
        scene.step(REPLY));
  }

  @Test
  void aDirfragOfAnotherOwnerIsASubtreeRoot() {
    var scene = waiting("bound", On.Dir, B).mail(R2, R1, dirfrag(B, 3));
    var m = scene.at(R1);
    assertEquals(
        taken(queued(m.withCache(m.cache().put(B, Dirfrag.replica(DirAuth.sole(R2), 3))))),
        scene.step(new Event.HandleDiscoverReply(R1, R2)));
  }

  @Test
  void aCachedDirfragGetsTheNewNonceUnlessTheAskerOwnsIt() {
    var here = waiting("nested", On.Map, ROOT).mail(R0, R1, dirfrag(A, 3));
    assertEquals(taken(here.at(R1).withDirfrag(A, f -> f.withNonce(3))), here.step(REPLY));
    var mine = here.with(R1, m -> m.withDirfrag(A, f -> f.withAuth(true, TreeMap.empty(), 0)));
    assertEquals(taken(mine.at(R1)), mine.step(REPLY));
  }

  @Test
  void aReplyCachesThePathFromTheTopDown() {
    var found =
        new Message.MDiscoverReply(
            0,
            1,
            1,
            ROOT,
            /* wantsBaseDir= */ false,
            B,
            TreeMap.of(A, 1),
            TreeSet.of(A, B),
            Rank.UNKNOWN,
            /* error= */ false);
    var scene = Fixture.of("nested").mail(R0, R1, found).then(REPLY);
    assertEquals(TreeSet.of(ROOT, A, B), scene.at(R1).inodes().keySet());
    assertEquals(Dirfrag.replica(DirAuth.INHERIT, 1), scene.at(R1).dirfrag(A));
  }

  private static Message hint(Dir base, boolean dir, Dir want, Rank owner, boolean error) {
    return new Message.MDiscoverReply(0, 1, 1, base, dir, want, NO_DIRS, NO_INODES, owner, error);
  }

  private static Message ask(Dir base, boolean dir, Dir want) {
    return new Message.MDiscover(1, 1, 1, base, dir, want);
  }

  @Test
  void theHintedRankIsAskedForTheDirfrag() {
    var scene = waiting("bound", On.Dir, B).mail(R0, R1, hint(B, true, Dir.NONE, R2, false));
    assertEquals(
        taken(asking(scene.at(R1), R2, B, true, Dir.NONE), send(R2, ask(B, true, Dir.NONE))),
        scene.step(REPLY));
  }

  @Test
  void theInodesOwnerIsAskedIfTheHintIsUnknownOrTheAskerItself() {
    var itself = waiting("bound", On.Dir, B).mail(R2, R1, hint(B, true, Dir.NONE, R1, false));
    var reply = new Event.HandleDiscoverReply(R1, R2);
    assertEquals(
        taken(asking(itself.at(R1), R0, B, true, Dir.NONE), send(R0, ask(B, true, Dir.NONE))),
        itself.step(reply));
    var nobody =
        waiting("bound", On.Dir, B).mail(R2, R1, hint(B, true, Dir.NONE, Rank.UNKNOWN, true));
    assertEquals(
        taken(asking(nobody.at(R1), R0, B, true, Dir.NONE), send(R0, ask(B, true, Dir.NONE))),
        nobody.step(reply));
  }

  @Test
  void aHintIsNotFollowedIfTheDirfragHasArrivedMeanwhile() {
    var scene = waiting("bound", On.Dir, A).mail(R0, R1, hint(A, true, Dir.NONE, R2, false));
    assertEquals(taken(queued(scene.at(R1))), scene.step(REPLY));
  }

  @Test
  void aHintIsNotFollowedWithoutAWaiter() {
    var dir = waiting("bound", On.Map, A).mail(R0, R1, hint(B, true, Dir.NONE, R2, false));
    assertEquals(taken(dir.at(R1)), dir.step(REPLY));
    var path = waiting("bound", On.Map, A).mail(R0, R1, hint(ROOT, false, A, R2, false));
    assertEquals(taken(path.at(R1)), path.step(REPLY));
  }

  private static Fixture waitingForPath(Message hint) {
    return waiting("nested", On.Dentry, B)
        .with(R1, m -> m.withInodes(m.inodes().remove(B)))
        .mail(R0, R1, hint);
  }

  @Test
  void aPathIsRequestedFromTheAuthorityThatTheAskerKnows() {
    var scene = waitingForPath(hint(A, false, B, R1, false));
    assertEquals(
        taken(asking(scene.at(R1), R0, A, false, B), send(R0, ask(A, false, B))),
        scene.step(REPLY));
  }

  @Test
  void anErrorAboutADirfragDoesNotAskForThePathBehindIt() {
    var scene = waitingForPath(hint(A, true, B, Rank.UNKNOWN, true));
    assertEquals(taken(scene.at(R1)), scene.step(REPLY));
  }

  @Test
  void aPathRequestWaitsWhileTheAuthorityIsAmbiguous() {
    var scene =
        waitingForPath(hint(A, false, B, R1, false))
            .with(R1, m -> m.withDirfrag(A, f -> f.withDirAuth(new DirAuth(R0, R1))));
    var m = scene.at(R1);
    var retry = new Waiter(On.SingleAuth, TreeSet.of(A), new Context.RetryDiscoverPath(A, B));
    assertEquals(taken(m.withWaiting(m.waiting().append(retry))), scene.step(REPLY));
  }

  @Test
  void aPathThatIsKnownMeanwhileIsNotAskedFor() {
    var scene = waiting("nested", On.Dentry, B).mail(R0, R1, hint(A, false, B, R1, false));
    assertEquals(taken(queued(scene.at(R1))), scene.step(REPLY));
  }

  @Test
  void aReplyAboutAnUncachedInodeAbortsTheAsker() {
    var scene = Fixture.of("one").mail(R0, R1, dirfrag(A, 1));
    assertEquals(died(Assertion.HandleDiscoverReplyInode), scene.step(REPLY));
  }

  @Test
  void theRepairExpiresTheDirfragsOfAnAnswerWhoseInodeIsGone() {
    var scene = Fixture.of("one", Repair.IgnoreRepeatedReply).mail(R0, R1, dirfrag(A, 2));
    assertEquals(
        taken(scene.at(R1), send(R0, new Message.MCacheExpire(1, 1, 1, A, A, 2))),
        scene.step(REPLY));
  }

  @Test
  void aReplyWithInodesInAnUncachedDirfragAbortsTheAsker() {
    var found =
        new Message.MDiscoverReply(
            0,
            1,
            1,
            B,
            /* wantsBaseDir= */ false,
            C,
            NO_DIRS,
            TreeSet.of(C),
            Rank.UNKNOWN,
            /* error= */ false);
    var scene = waiting("enclosing", On.Map, ROOT).mail(R0, R1, found);
    assertEquals(died(Assertion.HandleDiscoverReplyDir), scene.step(REPLY));
  }
}
