package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.send;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Flush;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Transition;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.cache.Pin;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;
import tern.kernel.session.Session;
import tern.kernel.session.SessionMap;

final class TrimInodeTest {
  private static final Event.AtRank TRIM = new Event.TrimInode(R2, A);

  /// Returns a scene in which rank 2 has a replica of /a, inside the root's subtree.
  private static Fixture replica() {
    return Fixture.of("bystander");
  }

  private static Mds without(Mds m, Dir d) {
    return m.withCache(m.cache().remove(d)).withInodes(m.inodes().remove(d));
  }

  @Test
  void anUnusedInodeIsTrimmedWithItsDirfrag() {
    var gone = new Message.MCacheExpire(1, 1, 1, ROOT, A, 1);
    assertEquals(taken(without(replica().at(R2), A), send(R0, gone)), replica().step(TRIM));
  }

  @Test
  void anInodeWithoutADirfragIsTrimmedWithoutAnExpire() {
    var scene = replica().with(R2, m -> m.withCache(m.cache().remove(A)));
    assertEquals(taken(without(scene.at(R2), A)), scene.step(TRIM));
  }

  @Test
  void anImporterSendsNoExpireForAnInodeThatItIsImporting() {
    var importing = Dirfrag.replica(new DirAuth(R0, R1), 1).flag(Flag.IMPORTING);
    var scene =
        Fixture.of("nested")
            .with(
                R1,
                m ->
                    m.withCache(
                            m.cache().put(A, importing).put(B, Dirfrag.replica(DirAuth.INHERIT, 1)))
                        .withInodes(m.inodes().put(A, TreeSet.empty()).put(B, TreeSet.empty())));
    assertEquals(taken(without(scene.at(R1), B)), scene.step(new Event.TrimInode(R1, B)));
  }

  private static void assertStays(UnaryOperator<Mds> change) {
    assertEquals(disabled("MayTrimInode(mds[r], d)"), replica().with(R2, change).step(TRIM));
  }

  @Test
  void anUncachedInodeIsNotTrimmed() {
    assertStays(m -> m.withInodes(m.inodes().remove(A)));
  }

  @Test
  void theRootIsNotTrimmed() {
    assertEquals(
        disabled("MayTrimInode(mds[r], d)"), replica().step(new Event.TrimInode(R2, ROOT)));
  }

  @Test
  void anOwnedInodeIsNotTrimmed() {
    assertStays(m -> m.withDirfrag(ROOT, f -> f.withAuth(true, TreeMap.empty(), 0)));
    assertStays(m -> m.withDirfrag(A, f -> f.withAuth(true, TreeMap.empty(), 0)));
  }

  @Test
  void theInodeOfASubtreeRootIsNotTrimmed() {
    assertStays(m -> m.withDirfrag(A, f -> f.withDirAuth(DirAuth.sole(R1))));
  }

  @Test
  void anInodeThatAMigrationNeedsIsNotTrimmed() {
    assertStays(m -> m.pin(A, Pin.IMPORTING));
    assertStays(m -> m.withDirfrag(A, f -> f.flag(Flag.IMPORTBOUND)));
  }

  /// The journal may still have an entry for an import that has ended, or for a cancelled export.
  @Test
  void anInodeWithAPendingMigratorCallbackIsNotTrimmed() {
    assertStays(m -> m.withJournal(Vector.of(new Entry.EImportStart(A, TreeSet.empty(), R0))));
    assertStays(m -> m.withJournal(Vector.of(new Entry.ExportGo(A, 1))));
    assertStays(m -> m.withFlushes(TreeSet.of(new Flush(A, 1))));
    var waits = TreeSet.of(new Session.Waiting(0, A, 1));
    var session =
        new Session(
            Session.State.OPEN,
            1,
            0,
            /* connected= */ true,
            Vector.empty(),
            0,
            waits,
            /* closeDeferred= */ false);
    var sessions = TreeMap.of(new Client("c1"), session);
    assertStays(
        m -> m.withSessionMap(new SessionMap(sessions, TreeMap.empty(), 0, TreeMap.empty())));
    var scene = replica().with(R2, m -> m.withJournal(Vector.of(new Entry.ExportGo(B, 1))));
    assertInstanceOf(Transition.Taken.class, scene.step(TRIM), "only what is named");
  }

  @Test
  void aLockedInodeIsNotTrimmed() {
    assertStays(m -> m.withLocked(TreeMap.of(A, false)));
  }

  @Test
  void anInodeWithWaitersIsNotTrimmed() {
    var context = new Context.RetryDiscoverPath(ROOT, A);
    var waiter = new Waiter(On.Dir, TreeSet.of(A), context);
    assertStays(m -> m.withWaiting(Vector.of(waiter)).withCache(m.cache().remove(A)));
  }

  @Test
  void trimInodeIsDisabledAtAStoppingRank() {
    var scene = replica().with(R2, m -> m.withMap(m.map().withState(R2, State.STOPPING)));
    assertEquals(disabled("State(mds[r]) = \"active\""), scene.step(TRIM));
  }
}
