package tern.kernel;

import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// A continuation: work that a rank has put off until some condition holds.
///
/// TLA+: a record of `contexts`, whose `kind` is the name of the Java type. Ceph: `MDSContext`.
public sealed interface Context {
  /// Retries an export that is acquiring its locks. Ceph: `C_M_ExportDirWait`.
  record DispatchExportDir(Dir dir, int tid, int count) implements Context {}

  /// Continues an export whose subtree has become frozen. Ceph: `C_MDC_ExportFreeze`.
  record ExportFrozen(Dir dir, int tid) implements Context {}

  /// Continues the importer's look-up of the inode to import. Ceph: `C_MDS_ExportDiscover`.
  record ResumeExportDiscover(Rank from, Message.MExportDirDiscover message) implements Context {}

  /// Continues an import once the subtree's bounds (nested subtree roots) are in the cache. Ceph:
  /// `C_MDS_ExportPrep`.
  record ResumeExportPrep(Rank from, Message.MExportDirPrep message) implements Context {}

  /// Retries a request for replicas. Ceph: `C_MDS_RetryMessage`.
  record RetryDiscover(Rank from, Message.MDiscover message) implements Context {}

  /// Retries another rank's request for an auth pin. Ceph: `C_MDS_RetryRequest`.
  record RetrySlaveAuthPin(Rank from, Message.MMDSSlaveAuthPin message) implements Context {}

  /// Retries a client request that kept its auth pin while it waited. Ceph: `C_MDS_RetryRequest`.
  record RetryRequest(Dir dir, Dir want) implements Context {}

  /// Retries the import of a subtree's data. Ceph: `C_MDS_RetryMessage`.
  record RetryExportDir(Rank from, Message.MExportDir message) implements Context {}

  /// Retries a client's release of a cap. Ceph: `C_Locker_RetryCapRelease`.
  record RetryCapRelease(Client client, Call.CapRelease message) implements Context {}

  /// Sends a request for replicas that was put off while the authority of `dir` was ambiguous.
  /// Ceph: `C_MDC_RetryDiscoverPath2`.
  record RetryDiscoverPath(Dir dir, Dir want) implements Context {}

  /// Ends a look-up of `dir` that belongs to no migration. Ceph: `C_MDS_RetryRequest`.
  record EndLookUp(Dir dir) implements Context {}

  /// Retries a client's request to open or close its session, which arrived during a rejoin. Ceph:
  /// `C_MDS_RetryMessage`.
  record RetryClientSession(Client client, Call.FromClient message) implements Context {}
}
