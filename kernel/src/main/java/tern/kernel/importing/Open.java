package tern.kernel.importing;

import static tern.kernel.cache.Authority.adjustBoundedSubtreeAuth;
import static tern.kernel.cache.Authority.verifySubtreeBounds;
import static tern.kernel.cache.Freezing.freezeReplicaTree;

import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.KillPoint;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.cache.Discovery;
import tern.kernel.cache.Pin;

/// The importer's steps from `DISCOVERED` through `PREPPING` to `PREPPED`, in which it fetches the
/// subtree's bounds (nested subtree roots).
public final class Open {
  private Open() {}

  /// Handles the exporter's prep message. This rank caches the replicas in it, which cover the
  /// subtree's root and the paths to its bounds (nested subtree roots), and requests each bound
  /// that it lacks. If it lacks none, the import moves straight to `PREPPED`. The message's attempt
  /// id is not checked. TLA+: `HandleExportPrep`. Ceph: `Migrator::handle_export_prep`.
  public static Step handleExportPrep(Step t, Rank from, Message.MExportDirPrep message) {
    var d = message.dir();
    if (!t.mds().imports().containsKey(d)) {
      return t.die(Assertion.HandleExportPrepEntry);
    }
    return switch (t.mds().importOf(d)) {
      case Import.Discovered e -> prep(t, e, from, message);
      case Import.Discovering _,
          Import.Prepping _,
          Import.Prepped _,
          Import.LoggingStart _,
          Import.Acking _,
          Import.Finishing _,
          Import.Announcing _,
          Import.Aborting _ ->
          t.die(Assertion.HandleExportPrepState);
    };
  }

  private static Step prep(Step t, Import.Discovered e, Rank from, Message.MExportDirPrep message) {
    var m = t.mds();
    var d = message.dir();
    if (!e.peer().equals(from)) {
      return t.die(Assertion.HandleExportPrepPeer);
    }
    if (!m.inodes().containsKey(d)) {
      return t.die(Assertion.HandleExportPrepInode);
    }
    boolean mine = m.holds(d) && m.dirfrag(d).auth();
    var bystanders =
        t.rules().repairs(Repair.ForgetDeparted)
            ? message.bystanders().filter(m.map()::isActiveOrStopping)
            : message.bystanders();
    var prepping = new Import.Prepping(from, e.tid(), message.bounds(), bystanders);
    var moved =
        Discovery.addReplicaDir(t, d, message.nonce(), from)
            .check(!mine, Assertion.HandleExportPrepAuth)
            .with(x -> x.withImport(d, prepping))
            .killAt(KillPoint.ImportPrepping)
            .with(x -> x.unpin(d, Pin.IMPORTING).withDirfrag(d, f -> f.flag(Flag.IMPORTING)));
    return assimilate(moved, from, message).then(x -> openBounds(x, prepping, from, message));
  }

  /// Caches the replicas on the paths from the subtree's root to its bounds (nested subtree roots),
  /// and pins the bounds' inodes. TLA+: `Assimilate`.
  private static Step assimilate(Step t, Rank from, Message.MExportDirPrep message) {
    var d = message.dir();
    var inner =
        message.bounds().foldLeft(TreeSet.<Dir>empty(), (all, b) -> all.addAll(t.tree().way(d, b)));
    return t.foldDown(inner, (x, y) -> addReplicas(x, y, from, message))
        .foldDown(message.bounds(), (x, b) -> x.with(m -> m.pin(b, Pin.STICKY)));
  }

  private static Step addReplicas(Step t, Dir d, Rank from, Message.MExportDirPrep message) {
    var inode = Discovery.addReplicaInode(t, d);
    return message
        .trace()
        .get(d)
        .fold(() -> inode, nonce -> Discovery.addReplicaDir(inode, d, nonce, from));
  }

  /// Continues an import once the bounds (nested subtree roots) that it requested are cached. TLA+:
  /// `ResumeExportPrep`. Ceph: `Migrator::handle_export_prep`.
  public static Step resumeExportPrep(Step t, Context.ResumeExportPrep c) {
    var d = c.message().dir();
    boolean replaced = c.message().sender() != t.mds().map().incarnationOf(c.from());
    if (t.rules().repairs(Repair.MatchResumedPrep) && replaced) {
      return t;
    }
    if (!ImportAttempt.isCurrent(t.mds(), d, c.from(), c.message().tid())) {
      return t;
    }
    return switch (t.mds().importOf(d)) {
      case Import.Prepping e -> resume(t, e, c);
      case Import.Discovering _,
          Import.Discovered _,
          Import.Prepped _,
          Import.LoggingStart _,
          Import.Acking _,
          Import.Finishing _,
          Import.Announcing _,
          Import.Aborting _ ->
          t.die(Assertion.ResumeExportPrepState);
    };
  }

  private static Step resume(Step t, Import.Prepping e, Context.ResumeExportPrep c) {
    var d = c.message().dir();
    return t.check(x -> x.mds().holds(d), Assertion.ResumeExportPrepDir)
        .check(x -> !x.mds().dirfrag(d).auth(), Assertion.HandleExportPrepAuth)
        .then(x -> openBounds(x, e, c.from(), c.message()));
  }

  /// Flags the cached bounds (nested subtree roots) and requests the others. Once all are cached,
  /// it replies to the exporter. TLA+: `OpenBounds`.
  private static Step openBounds(
      Step t, Import.Prepping e, Rank from, Message.MExportDirPrep message) {
    var m = t.mds();
    if (m.state() != MdsMap.State.ACTIVE) {
      return prepFail(t, e, from, message);
    }
    var missing = message.bounds().reject(m::holds);
    var pinned =
        t.foldDown(
            message.bounds().filter(m::holds),
            (x, b) -> x.with(y -> y.withDirfrag(b, f -> f.flag(Flag.IMPORTBOUND))));
    if (!missing.isEmpty()) {
      return Discovery.openRemoteDirfrags(
          pinned, missing, new Context.ResumeExportPrep(from, message));
    }
    return m.readonly() || m.locked().containsKey(message.dir())
        ? prepFail(pinned, e, from, message)
        : prepped(pinned, e, from, message);
  }

  /// Reverses an import in `PREPPING`, and replies to the exporter's prep message with a failure.
  /// TLA+: `PrepFail`.
  private static Step prepFail(
      Step t, Import.Prepping e, Rank from, Message.MExportDirPrep message) {
    return answer(Abandon.importReversePrepping(t, message.dir(), e), from, message, false);
  }

  /// Records both ranks as the subtree's authority, freezes the subtree, and acknowledges to the
  /// exporter. TLA+: `Prepped`.
  private static Step prepped(
      Step t, Import.Prepping e, Rank from, Message.MExportDirPrep message) {
    var d = message.dir();
    var prepped = new Import.Prepped(e.peer(), e.tid(), e.bounds(), e.bystanders());
    var shared =
        adjustBoundedSubtreeAuth(t, d, message.bounds(), new DirAuth(from, t.mds().rank()));
    var frozen = freezeReplicaTree(verifySubtreeBounds(shared, d, message.bounds()), d);
    return answer(frozen.with(m -> m.withImport(d, prepped)), from, message, true);
  }

  /// Replies to the exporter's prep message, reporting whether this rank is ready for the subtree.
  /// TLA+: `AnswerPrep`.
  private static Step answer(Step t, Rank from, Message.MExportDirPrep message, boolean success) {
    var ack = new Message.MExportDirPrepAck(message.dir(), message.tid(), success);
    return t.reply(from, message.sender(), ack).killAt(KillPoint.ImportPrepAckSent);
  }
}
