package tern.kernel.invariant;

import static tern.kernel.invariant.Broken.A;
import static tern.kernel.invariant.Broken.broken;
import static tern.kernel.invariant.Broken.rank;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Late;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Waiter;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;
import tern.kernel.session.Rejoin;
import tern.kernel.session.Session;
import tern.kernel.session.SessionMap;

/// States that violate an invariant because a migration or a recovery has not cleaned up.
final class BrokenLeftovers {
  private static final Client C1 = new Client("c1");

  private BrokenLeftovers() {}

  static Vector<Broken> all() {
    var late = new Late(rank(1), new Message.MCacheExpire(A, A, 1));
    var opening =
        new Session(
            Session.State.OPENING,
            1,
            0,
            /* connected= */ true,
            Vector.empty(),
            0,
            TreeSet.empty(),
            /* closeDeferred= */ false);
    var closing =
        new Session(
            Session.State.CLOSING,
            2,
            0,
            /* connected= */ true,
            Vector.empty(),
            0,
            TreeSet.empty(),
            /* closeDeferred= */ false);
    var rejoin = new Rejoin(TreeSet.empty(), TreeSet.of(C1), TreeMap.empty());
    return Vector.of(
        broken(
            "StoppedReplicasInv",
            "a replica map lists a rank that has stopped",
            0,
            m -> m.withMap(m.map().withState(rank(1), MdsMap.State.STOPPED))),
        broken(
            "WaitersInv",
            "a look-up waits for a reply that is not in flight",
            1,
            m ->
                m.withWaiting(
                    Vector.of(
                        new Waiter(
                            Waiter.On.Dir, TreeSet.of(A), new Context.RetryDiscoverPath(A, A))))),
        broken("ExportMovesInv", "the only export has been cancelled", 0, m -> m.withLastTid(1)),
        broken(
            "NoncesInv",
            "a replica has another nonce than its owner has recorded",
            1,
            m -> m.withDirfrag(Dir.ROOT, f -> f.withNonce(f.nonce() + 1))),
        broken(
            "QuietSubtreesInv",
            "a subtree has not merged with its parent",
            0,
            m -> m.withDirfrag(A, f -> f.withDirAuth(DirAuth.sole(rank(0))))),
        broken(
            "QuietSubtreesInv",
            "an auxiliary subtree at a replica holder, without mds_thrash_exports",
            2,
            m ->
                m.withDirfrag(
                    A, f -> f.withDirAuth(DirAuth.sole(rank(0))).flag(Dirfrag.Flag.AUXSUBTREE))),
        broken(
            "DeferredInv",
            "a session closes, and nobody has submitted its end",
            0,
            m ->
                m.withSessionMap(
                    new SessionMap(TreeMap.of(C1, closing), TreeMap.empty(), 0, TreeMap.empty()))),
        broken(
            "QuietRecoveryInv",
            "the sessions of a rejoin are still noted",
            0,
            m ->
                m.withSessionMap(
                    new SessionMap(
                        TreeMap.empty(),
                        TreeMap.empty(),
                        0,
                        TreeMap.empty(),
                        TreeMap.empty(),
                        TreeSet.empty(),
                        TreeMap.empty(),
                        rejoin,
                        TreeSet.empty(),
                        /* blacklist= */ TreeSet.empty()))),
        broken(
            "DeferredInv",
            "an expire waits for a migration that has ended",
            0,
            m -> m.withDelayedExpires(TreeMap.of(A, Vector.of(late)))),
        broken(
            "DeferredInv",
            "a session waits for an entry that nobody has submitted",
            0,
            m ->
                m.withSessionMap(
                    new SessionMap(TreeMap.of(C1, opening), TreeMap.empty(), 0, TreeMap.empty()))),
        broken(
            "DeferredInv",
            "the dirfrag of an import that is being logged is trimmed",
            1,
            m -> m.withJournal(Vector.of(new Entry.EImportStart(A, TreeSet.empty(), rank(0))))));
  }
}
