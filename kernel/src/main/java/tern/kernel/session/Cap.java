package tern.kernel.session;

import tern.kernel.Rank;

/// A capability (cap) that a rank has issued to one client, on the file in a dirfrag.
///
/// TLA+: `mds[r].sessionMap.caps[d][c]`. Ceph: `Capability`.
///
/// @param capId the cap's id at this rank
/// @param seq how often the cap has been sent to the client
/// @param mseq how often the cap has migrated
/// @param importing whether the cap came with an import that the exporter has not committed yet.
///   With the repair `AwaitCapExports`, a replica holder also sets it while it awaits the
///   authority's answer
public record Cap(int capId, int seq, int mseq, boolean importing) {
  /// Creates a cap that has arrived with an import. TLA+: `AddImportedCaps`.
  static Cap importing(int capId) {
    return new Cap(capId, /* seq= */ 0, /* mseq= */ 0, /* importing= */ true);
  }

  /// Returns a copy whose flag `importing` has this value.
  Cap flagged(boolean flag) {
    return new Cap(capId, seq, mseq, flag);
  }

  /// Returns a copy that has been sent to the client once more.
  Cap sent() {
    return new Cap(capId, seq + 1, mseq, importing);
  }

  /// Returns this cap as it is after being imported from another rank's rejoin message. A new cap
  /// counts one migration and one message to the client. A cap that the client already had at this
  /// rank is returned unchanged. TLA+: `sent` of `ImportCap`.
  Cap migrated() {
    return seq == 0 ? new Cap(capId, 1, mseq + 1, importing) : this;
  }

  /// Returns this imported cap as it is after the exporter has committed the export. The result has
  /// the migration count of `from`, the exporter's cap, and counts one more message to the client.
  /// TLA+: `merged`. Ceph: `Capability::merge`.
  Cap merged(Exported from) {
    return new Cap(capId, seq + 1, from.mseq, /* importing= */ false);
  }

  /// Returns the form of this cap that is sent to the importer. TLA+: `ExportedCaps`.
  Exported exported(int instance) {
    return new Exported(capId, seq, mseq + 1, instance);
  }

  /// Returns the form of this cap that the importer reports back to the exporter. TLA+:
  /// `ImportedCaps`.
  Imported imported(Exported from, int instance) {
    return new Imported(capId, seq + 1, from.mseq, instance);
  }

  /// Returns the description of this cap that is sent back to the rank that handed the cap over. It
  /// is used when a cap moves without its subtree: from the holder of a replica, or in a rejoin
  /// message. TLA+: `imported` of `LoggedImportCaps`, of `RejoinedCaps`.
  Imported taken(int instance) {
    return new Imported(capId, seq, mseq, instance);
  }

  /// A cap in the form that the exporter sends to the importer. Ceph: `Capability::Export`.
  ///
  /// @param mseq how often the cap will have migrated after this move
  /// @param instance the exporter's incarnation
  public record Exported(int capId, int seq, int mseq, int instance) {
    /// Returns a description of the exporter's cap, for the message that notifies the client of the
    /// import.
    Peer peer(Rank from) {
      return new Peer(capId, seq, mseq - 1, from, instance);
    }
  }

  /// A cap as the importer reports it to the exporter. Ceph: `Capability::Import`.
  ///
  /// @param issueSeq the sequence number that the importer's first message to the client will have
  /// @param instance the importer's incarnation
  public record Imported(int capId, int issueSeq, int mseq, int instance) {
    /// Returns the placeholder that the importer reports instead of a cap when the cap's client has
    /// no session there. TLA+: `NoImportedCap`.
    static Imported none(int instance) {
      return new Imported(/* capId= */ 0, /* issueSeq= */ 0, /* mseq= */ 0, instance);
    }

    /// Returns a description of the importer's cap, for the message that notifies the client of the
    /// export.
    Peer peer(Rank to) {
      return new Peer(capId, issueSeq, mseq, to, instance);
    }
  }

  /// The counterpart of a migrating cap, as a message to a client describes it. An export message
  /// describes the importer's cap, and an import message the exporter's. TLA+: `peer` of a
  /// `CapExport` or `CapImport`.
  ///
  /// @param instance the incarnation of `rank`
  public record Peer(int capId, int seq, int mseq, Rank rank, int instance) {}
}
