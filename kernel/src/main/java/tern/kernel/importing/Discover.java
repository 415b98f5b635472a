package tern.kernel.importing;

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
import tern.kernel.Waiter.On;
import tern.kernel.cache.Discovers;
import tern.kernel.cache.Discovery;
import tern.kernel.cache.Pin;

/// The importer's first steps: it looks up the subtree's inode (`DISCOVERING`) and pins it
/// (`DISCOVERED`).
public final class Discover {
  private Discover() {}

  /// Starts an import and looks up its inode. A rank that is not active declines. TLA+:
  /// `HandleExportDiscover`. Ceph: `Migrator::handle_export_discover`.
  public static Step handleExportDiscover(Step t, Rank from, Message.MExportDirDiscover message) {
    var d = message.dir();
    boolean known = t.mds().imports().containsKey(d);
    boolean recovers = t.rules().repairs(Repair.DeclineWhileDegraded) && t.mds().map().isDegraded();
    if (t.mds().state() != MdsMap.State.ACTIVE || recovers) {
      return decline(t, from, message);
    }
    if (known && t.rules().repairs(Repair.DeclineSecondDiscover)) {
      return t.send(from, discoverAck(message, false));
    }
    var entry = new Import.Discovering(from, message.tid());
    return t.check(!known, Assertion.HandleExportDiscoverEntry)
        .with(m -> m.withImport(d, entry))
        .then(x -> findInode(x, from, message));
  }

  /// Continues an import's look-up of the subtree's inode. A rank that is no longer active declines
  /// the import without checking the attempt id, so it replies even if that attempt has ended.
  /// TLA+: `ResumeExportDiscover`. Ceph: `Migrator::handle_export_discover`.
  public static Step resumeExportDiscover(Step t, Context.ResumeExportDiscover c) {
    var d = c.message().dir();
    boolean current = ImportAttempt.isCurrent(t.mds(), d, c.from(), c.message().tid());
    boolean past = current && !(t.mds().importOf(d) instanceof Import.Discovering);
    if (t.rules().repairs(Repair.IgnoreResumedDiscover) && past) {
      return t;
    }
    if (t.mds().state() != MdsMap.State.ACTIVE) {
      boolean replaced = c.message().sender() != t.mds().map().incarnationOf(c.from());
      return replaced && t.rules().repairs(Repair.MatchDecline)
          ? t
          : decline(t, c.from(), c.message());
    }
    if (!current) {
      return t;
    }
    return switch (t.mds().importOf(d)) {
      case Import.Discovering _ -> findInode(t, c.from(), c.message());
      case Import.Discovered _,
          Import.Prepping _,
          Import.Prepped _,
          Import.LoggingStart _,
          Import.Acking _,
          Import.Finishing _,
          Import.Announcing _,
          Import.Aborting _ ->
          t.die(Assertion.ResumeExportDiscoverState);
    };
  }

  /// Replies to the exporter that this rank declines the import. With the repair
  /// `EraseDeclinedImport`, also removes the import if it has already begun, but with
  /// `KeepOwnSubtrees` not if it is past `DISCOVERING`. TLA+: `Decline`.
  private static Step decline(Step t, Rank from, Message.MExportDirDiscover message) {
    boolean erases =
        t.rules().repairs(Repair.EraseDeclinedImport)
            && ImportAttempt.isCurrent(t.mds(), message.dir(), from, message.tid())
            && (t.mds().importOf(message.dir()) instanceof Import.Discovering
                || !t.rules().repairs(Repair.KeepOwnSubtrees));
    return (erases ? Abandon.importReverseDiscovering(t, message.dir()) : t)
        .send(from, discoverAck(message, false));
  }

  /// Looks up the inode of the subtree to be imported. If the inode is cached, this rank pins it
  /// and acknowledges the exporter's discover message; otherwise it requests a replica. A rank that
  /// has just recovered first waits for the root dirfrag. TLA+: `FindInode`.
  private static Step findInode(Step t, Rank from, Message.MExportDirDiscover message) {
    var d = message.dir();
    var resume = new Context.ResumeExportDiscover(from, message);
    if (Discovers.opensRoot(t.mds())) {
      return t.waitFor(On.Dir, TreeSet.of(Dir.ROOT), resume);
    }
    var looking = t.killAt(KillPoint.ImportDiscovering);
    if (!t.mds().inodes().containsKey(d)) {
      return Discovery.pathTraverse(looking, d, resume);
    }
    var entry = t.mds().importOf(d);
    var discovered = new Import.Discovered(entry.peer(), entry.tid());
    return looking
        .with(m -> m.withImport(d, discovered).pin(d, Pin.IMPORTING))
        .send(from, discoverAck(message, true))
        .killAt(KillPoint.ImportDiscoverAckSent);
  }

  private static Message discoverAck(Message.MExportDirDiscover message, boolean success) {
    return new Message.MExportDirDiscoverAck(message.dir(), message.tid(), success);
  }
}
