package tern.kernel.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.asking;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;

final class DiscoversTest {
  private static final Fixture BOUND = Fixture.of("bound");
  private static final Tree TREE = BOUND.model().rules().tree();

  /// Returns rank 1 with replicas of the root, of /a and of the inode of /a/b.
  private static Mds holder() {
    var m = BOUND.at(R1);
    return m.withCache(m.cache().put(A, Dirfrag.replica(DirAuth.INHERIT, 1)))
        .withInodes(m.inodes().put(A, TreeSet.empty()).put(B, TreeSet.empty()));
  }

  /// Returns the scene after `m`, which is rank 1, has seen rank `q` change its state.
  private static Fixture seen(Mds m, Rank q, State from, State to) {
    return BOUND
        .with(R1, _ -> m.withMap(m.map().withState(q, from)))
        .published(R1, m.map().withState(q, to).nextEpoch())
        .then(new Event.HandleMdsMap(R1, 1));
  }

  private static Vector<Message> discovers(Fixture scene, Rank to) {
    return scene.channel(R1, to).filter(Message.MDiscover.class::isInstance);
  }

  private static Fixture answered(Mds m, Rank from) {
    var reply =
        new Message.MDiscoverReply(
            0,
            1,
            1,
            ROOT,
            /* wantsBaseDir= */ false,
            A,
            TreeMap.empty(),
            TreeSet.of(A),
            Rank.UNKNOWN,
            /* error= */ false);
    return BOUND.with(R1, _ -> m).mail(from, R1, reply);
  }

  @Test
  void aRecoveredRankIsAskedAgainInOrderAndWithThePaths() {
    var m = asking(asking(holder(), R0, A, true, B), R0, ROOT, false, B);
    var after = seen(m, R0, State.RESOLVE, State.REJOIN);
    assertEquals(
        Vector.of(
            new Message.MDiscover(2, 1, 1, A, /* wantsBaseDir= */ true, B),
            new Message.MDiscover(2, 1, 1, ROOT, /* wantsBaseDir= */ false, B)),
        discovers(after, R0));
    assertEquals(m.discovers(), after.at(R1).discovers());
  }

  @Test
  void aDiscoverIsRepeatedOnlyToTheRankThatWasAsked() {
    var waiter = new Waiter(On.Dir, TreeSet.of(B), new Context.RetryDiscoverPath(A, B));
    var m = asking(holder(), R2, B, true, Dir.NONE).withWaiting(Vector.of(waiter));
    var other = seen(m, R0, State.RESOLVE, State.REJOIN);
    assertEquals(Vector.empty(), discovers(other, R0).appendAll(discovers(other, R2)));
    var asked = seen(m, R2, State.RESOLVE, State.REJOIN);
    assertEquals(
        Vector.of(new Message.MDiscover(2, 1, 1, B, /* wantsBaseDir= */ true, Dir.NONE)),
        discovers(asked, R2));
    assertEquals(Vector.empty(), discovers(asked, R0));
  }

  @Test
  void aRankThatHasStartedIsAskedAgain() {
    var m = asking(holder(), R2, B, true, Dir.NONE);
    assertEquals(
        Vector.of(new Message.MDiscover(2, 1, 1, B, /* wantsBaseDir= */ true, Dir.NONE)),
        discovers(seen(m, R2, State.STARTING, State.ACTIVE), R2));
  }

  @Test
  void aRankThatCouldAnswerBeforeIsNotAskedAgain() {
    var m = asking(holder(), R0, ROOT, false, A);
    assertEquals(Vector.empty(), discovers(seen(m, R0, State.REJOIN, State.ACTIVE), R0));
  }

  @Test
  void aDiscoverToARankThatIsDownIsRecordedAndNotSent() {
    var m = holder().withMap(holder().map().withState(R0, State.FAILED));
    var scene = BOUND.with(R1, _ -> m.withContexts(Vector.of(new Context.RetryDiscoverPath(A, B))));
    assertEquals(taken(asking(m, R0, A, false, B)), scene.step(new Event.RetryDiscoverPath(R1)));
  }

  @Test
  void aReplyEndsOnlyTheOldestDiscoverThatItAnswers() {
    var other = asking(holder(), R0, ROOT, false, B);
    var all = asking(asking(asking(other, R0, ROOT, false, A), R0, A, true, B), R0, ROOT, false, A);
    assertEquals(
        taken(asking(asking(other, R0, A, true, B), R0, ROOT, false, A)),
        answered(all, R0).step(new Event.HandleDiscoverReply(R1, R0)));
  }

  @Test
  void theLastReplyEmptiesTheTableButAnotherRanksReplyDoesNot() {
    var m = asking(holder(), R0, ROOT, false, A);
    assertEquals(taken(holder()), answered(m, R0).step(new Event.HandleDiscoverReply(R1, R0)));
    assertEquals(taken(m), answered(m, R2).step(new Event.HandleDiscoverReply(R1, R2)));
  }

  @Test
  void aPendingDiscoverKeepsTheInodeOfItsBase() {
    assertTrue(Trimming.mayTrimInode(TREE, asking(holder(), R0, A, false, B), B));
    assertFalse(Trimming.mayTrimInode(TREE, asking(holder(), R2, B, true, Dir.NONE), B));
  }

  @Test
  void aPendingDiscoverKeepsTheSubtreeRootAtItsBase() {
    var m = holder().withCache(holder().cache().put(B, Dirfrag.replica(DirAuth.sole(R2), 1)));
    assertTrue(Trimming.mayTrimDirfrag(TREE, m, B));
    assertFalse(Trimming.mayTrimDirfrag(TREE, asking(m, R2, B, true, Dir.NONE), B));
  }
}
