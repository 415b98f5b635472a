package tern.kernel.bystander;

import static tern.kernel.cache.Authority.authorityOf;

import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.cache.Hearsay;

/// The bystander's side of a migration. A bystander holds a replica of the migrating subtree, and
/// records its authority: first the exporter, then both ranks, and finally the importer.
public final class Believe {
  private Believe() {}

  /// Updates this rank's record of a subtree's authority, if the record matches the message's
  /// `oldAuth`. Acknowledges either way if the sender asks for that. TLA+: `HandleExportNotify`.
  /// Ceph: `Migrator::handle_export_notify`.
  public static Step handleExportNotify(Step t, Rank from, Message.MExportDirNotify message) {
    if (!t.mds().map().isActiveOrStopping(t.mds().rank())) {
      return t;
    }
    var ack = new Message.MExportDirNotifyAck(message.dir(), message.tid(), message.newAuth());
    var believed = believe(t, message);
    return message.wantsAck() ? believed.send(from, ack) : believed;
  }

  /// Records the message's `newAuth` as the subtree's authority. Does nothing unless the subtree's
  /// root is cached and its recorded authority is `oldAuth`. TLA+: `Believe`.
  private static Step believe(Step t, Message.MExportDirNotify message) {
    var m = t.mds();
    var d = message.dir();
    if (!m.holds(d) || !authorityOf(t.tree(), m, d).equals(message.oldAuth())) {
      return t;
    }
    return Hearsay.accept(t, d, message.bounds(), message.newAuth());
  }
}
