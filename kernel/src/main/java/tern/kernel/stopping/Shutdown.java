package tern.kernel.stopping;

import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Effect;
import tern.kernel.Internal;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Rules;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Tree;
import tern.kernel.cache.Trimming;
import tern.kernel.exporting.EmptyImport;
import tern.kernel.exporting.Queueing;
import tern.kernel.exporting.Refusals;
import tern.kernel.session.Cap;
import tern.kernel.session.Sessions;

/// The steps in which a stopping rank gives up its subtrees, replicas and sessions.
public final class Shutdown {
  private Shutdown() {}

  /// Empties the export queue, then queues an export of each subtree that the rank owns and is not
  /// migrating. TLA+: `ShutdownExport`. Ceph: `MDCache::shutdown_pass`, `clear_export_queue`,
  /// `export_dir_nicely`.
  public static Transition shutdownExport(Turn turn) {
    var rules = turn.rules();
    return stopping(turn)
        .when("Drains(m) # {}", m -> !drains(rules, m).isEmpty())
        .act(t -> {
          var m = t.mds();
          return t.with(x -> x.withExportQueue(x.exportQueue().emptied()))
              .foldDown(
                  drains(rules, m), (x, d) -> Queueing.enqueue(x, d, home(rules.tree(), m, d)));
        });
  }

  /// Returns the roots of the subtrees that this stopping rank owns alone and may export now. TLA+:
  /// `Drains`.
  private static TreeSet<Dir> drains(Rules rules, Mds m) {
    return TreeSet.ofAll(m.cache().keySet()).filter(d -> mayDrain(rules, m, d));
  }

  /// Drops an unused replica of a subtree root. TLA+: `ShutdownTrimDirfrag`. Ceph:
  /// `MDCache::shutdown_pass`, `trim`.
  public static Transition shutdownTrimDirfrag(Turn turn, Dir d) {
    return stopping(turn)
        .when("MayTrimDirfrag(mds[r], d)", m -> Trimming.mayTrimDirfrag(turn.rules().tree(), m, d))
        .act(t -> Trimming.trimDirfragNow(t, d));
  }

  /// Drops an unused replica of an inode. TLA+: `ShutdownTrimInode`. Ceph:
  /// `MDCache::shutdown_pass`, `trim`.
  public static Transition shutdownTrimInode(Turn turn, Dir d) {
    return stopping(turn)
        .when("MayTrimInode(mds[r], d)", m -> Trimming.mayTrimInode(turn.rules(), m, d))
        .act(t -> Trimming.trimInodeNow(t, d));
  }

  /// Exports an empty subtree to the authority of its inode, bypassing the export queue. TLA+:
  /// `ShutdownTrimEmptyImport`. Ceph: `MDCache::shutdown_pass`, `trim`.
  public static Transition shutdownTrimEmptyImport(Turn turn, Dir d) {
    var rules = turn.rules();
    return stopping(turn)
        .when("MayTrimEmptyImport(mds[r], d)", m -> EmptyImport.mayTrimEmptyImport(rules, m, d))
        .act(t -> EmptyImport.exportEmptyImport(t, d));
  }

  /// Closes all sessions, once the rank owns no subtree. TLA+: `ShutdownSessions`. Ceph:
  /// `MDCache::shutdown_pass`, `Server::terminate_sessions`.
  public static Transition shutdownSessions(Turn turn) {
    return stopping(turn)
        .when("MayTerminate(mds[r])", m -> mayTerminate(turn.rules(), m))
        .act(Sessions::terminateSessions);
  }

  /// Whether the rank owns nothing and still has sessions to close. TLA+: `MayTerminate`.
  private static boolean mayTerminate(Rules rules, Mds m) {
    return !m.cache().exists(held -> held._2.auth())
        && !Sessions.opens(m).isEmpty()
        && m.sessionMap().unconfirmed().isEmpty()
        && !(rules.repairs(Repair.AwaitImportedSessions)
            && (!m.imports().isEmpty() || Sessions.isMarked(m)))
        && !(rules.repairs(Repair.AwaitCapExports)
            && m.sessionMap().caps().exists(caps -> caps._2.values().exists(Cap::importing)));
  }

  /// Asks the monitor to mark the rank as stopped, once its cache and journal are empty. Asserts
  /// that no migration is left. TLA+: `ShutdownPass`. Ceph: `MDCache::shutdown_pass`.
  public static Transition shutdownPass(Turn turn) {
    var rules = turn.rules();
    return stopping(turn)
        .when("MayAskToStop(m)", m -> mayAskToStop(rules, m) || respawns(rules, m))
        .act(t -> respawns(rules, t.mds()) ? t.halt() : askToStop(t));
  }

  private static Step askToStop(Step t) {
    return t.with(m -> m.withAskedToStop(true))
        .check(x -> isFinished(x.mds()), Assertion.ShutdownPassMigration)
        .owe(new Effect.Ask(State.STOPPED));
  }

  /// Whether the repair `RespawnReadonly` halts the rank, because it cannot export its subtrees.
  private static boolean respawns(Rules rules, Mds m) {
    return rules.repairs(Repair.RespawnReadonly)
        && m.readonly()
        && m.cache().exists(held -> held._2.auth());
  }

  /// Whether the repair `RespawnReadonlyImporter` halts the rank, because it cannot import the
  /// subtrees of a stopping rank. TLA+: `HindersStop`.
  @Internal
  public static boolean hindersStop(Rules rules, Mds m) {
    return m.readonly()
        && rules.repairs(Repair.RespawnReadonlyImporter)
        && m.state() == State.ACTIVE
        && m.map().state().containsValue(State.STOPPING);
  }

  /// Whether `d` is the root of a subtree that this rank owns alone and may export now. TLA+:
  /// `MayDrain`.
  public static boolean mayDrain(Rules rules, Mds m, Dir d) {
    return m.dirfrag(d).auth()
        && m.dirfrag(d).dirAuth().equals(DirAuth.sole(m.rank()))
        && Refusals.mayExport(rules, m, d, home(rules.tree(), m, d));
  }

  /// Whether the rank may ask to stop: its cache, pending journal and session map are empty. TLA+:
  /// `MayAskToStop`.
  public static boolean mayAskToStop(Rules rules, Mds m) {
    return m.cache().isEmpty()
        && !m.askedToStop()
        && m.journal().isEmpty()
        && m.sessionMap().sessions().isEmpty()
        && (isFinished(m) || !rules.repairs(Repair.AwaitMigrations));
  }

  /// Whether the rank has a subtree that it can export now.
  public static boolean mayGiveAway(Rules rules, Mds m) {
    return m.cache()
        .keySet()
        .exists(d -> mayDrain(rules, m, d) || EmptyImport.mayTrimEmptyImport(rules, m, d));
  }

  private static Turn stopping(Turn turn) {
    return turn.idle().when("Stopping(r)", m -> m.state() == State.STOPPING);
  }

  private static boolean isFinished(Mds m) {
    return m.exports().isEmpty() && m.imports().isEmpty();
  }

  /// Returns the rank to which a stopping rank exports `d`: the authority of its inode if that is
  /// active, and otherwise rank 0. TLA+: `DrainTarget`.
  private static Rank home(Tree tree, Mds m, Dir d) {
    var owner = Authority.inodeAuthority(tree, m, d).first();
    return owner.isSomebody() && m.map().stateOf(owner) == State.ACTIVE ? owner : Rank.ROOT;
  }
}
