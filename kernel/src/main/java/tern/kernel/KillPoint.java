package tern.kernel;

import io.vavr.collection.TreeSet;

/// A point in the middle of a step at which a rank can be made to crash. Only the effects before
/// that point take place. The points have the same numbers as in Ceph.
///
/// TLA+: `ExportKillPoints`, `ImportKillPoints`. Ceph: `mds_kill_export_at`, `mds_kill_import_at`.
public enum KillPoint {
  ExportLocked(
      KillPoint.Role.EXPORTER,
      1,
      "The exporter has all its locks, and has sent nothing.",
      "dispatch_export_dir"),
  ExportDiscoverSent(
      KillPoint.Role.EXPORTER,
      2,
      "The discover message is sent; the freeze has not begun.",
      "dispatch_export_dir"),
  ExportFreezing(
      KillPoint.Role.EXPORTER,
      3,
      "The importer has acknowledged the discover; the locks are released.",
      "handle_export_discover_ack"),
  ExportPrepSent(
      KillPoint.Role.EXPORTER,
      4,
      "The prep message is sent; no client has been asked to flush yet.",
      "export_frozen"),
  ExportPrepAcked(
      KillPoint.Role.EXPORTER,
      5,
      "The importer is ready; no bystander has been warned yet.",
      "handle_export_prep_ack"),
  ExportWarned(
      KillPoint.Role.EXPORTER,
      6,
      "The warnings to the bystanders are sent.",
      "handle_export_prep_ack"),
  ExportExporting(
      KillPoint.Role.EXPORTER,
      7,
      "The bystanders are warned and the journal is flushed; the data is not sent.",
      "export_go_synced"),
  ExportDirSent(KillPoint.Role.EXPORTER, 8, "The subtree's data is sent.", "export_go_synced"),
  ExportAcked(
      KillPoint.Role.EXPORTER,
      9,
      "The importer has journalled the subtree; EExport is not submitted.",
      "handle_export_ack"),
  ExportLogged(
      KillPoint.Role.EXPORTER,
      10,
      "EExport is submitted, and may or may not be durable.",
      "handle_export_ack"),
  ExportNotified(
      KillPoint.Role.EXPORTER,
      11,
      "EExport is durable, and the bystanders are notified.",
      "export_logged_finish"),
  ExportNotifyAcked(
      KillPoint.Role.EXPORTER,
      12,
      "All bystanders have acknowledged; the last finish message is not sent.",
      "export_finish"),
  ExportFinishSent(
      KillPoint.Role.EXPORTER,
      13,
      "The last finish message is sent; the exporter has not cleaned up.",
      "export_finish"),
  ImportDiscovering(
      KillPoint.Role.IMPORTER,
      1,
      "The importer is about to look up the inode, or to retry that.",
      "handle_export_discover"),
  ImportDiscoverAckSent(
      KillPoint.Role.IMPORTER,
      2,
      "The importer has the inode, and has acknowledged the discover.",
      "handle_export_discover"),
  ImportPrepping(
      KillPoint.Role.IMPORTER,
      3,
      "The prep message has arrived; its replicas are not processed yet.",
      "handle_export_prep"),
  ImportPrepAckSent(
      KillPoint.Role.IMPORTER,
      4,
      "The reply to the prep message is sent, whether success or failure.",
      "handle_export_prep"),
  ImportDirReceived(
      KillPoint.Role.IMPORTER,
      5,
      "The subtree's data has arrived, but is not processed yet.",
      "handle_export_dir"),
  ImportLoggingStart(
      KillPoint.Role.IMPORTER,
      6,
      "The subtree's data is in the cache; EImportStart is not submitted.",
      "handle_export_dir"),
  ImportAcking(
      KillPoint.Role.IMPORTER,
      7,
      "EImportStart is durable; the acknowledgement is not sent.",
      "import_logged_start"),
  ImportAckSent(
      KillPoint.Role.IMPORTER,
      8,
      "The acknowledgement of the subtree's data is sent.",
      "import_logged_start"),
  ImportFinishing(
      KillPoint.Role.IMPORTER,
      9,
      "The importer owns the subtree; EImportFinish is not submitted.",
      "import_finish"),
  ImportAborting(
      KillPoint.Role.IMPORTER,
      10,
      "The exporter is gone, and the bystanders are notified of the abort.",
      "handle_mds_failure_or_stop, import_notify_abort");

  /// The side of a migration on which a kill point lies.
  public enum Role {
    /// The rank that gives up the subtree.
    EXPORTER("exporter"),
    /// The rank that receives the subtree.
    IMPORTER("importer");

    private final String word;

    Role(String word) {
      this.word = word;
    }

    /// Returns the role's name in lower case.
    public String word() {
      return word;
    }
  }

  private final Role role;
  private final int number;
  private final String sentence;
  private final String ceph;

  KillPoint(Role role, int number, String sentence, String ceph) {
    this.role = role;
    this.number = number;
    this.sentence = sentence;
    this.ceph = ceph;
  }

  /// Returns the side of the migration on which this kill point lies.
  public Role role() {
    return role;
  }

  /// Returns the number of this kill point among those of its role, from 1.
  public int number() {
    return number;
  }

  /// Returns a sentence that describes how far the migration has got at this point.
  public String sentence() {
    return sentence;
  }

  /// Returns the functions of Ceph Nautilus that contain this kill point.
  public String ceph() {
    return ceph;
  }

  /// Returns the kill points of a role, ordered by number.
  public static TreeSet<KillPoint> of(Role role) {
    return TreeSet.of(values()).filter(point -> point.role == role);
  }

  /// Returns a set that contains only the kill point with the given role and number. The set is
  /// empty if `number` is 0. TLA+: `Armed`.
  public static TreeSet<KillPoint> at(Role role, int number) {
    var points = of(role);
    if (number < 0 || number > points.size()) {
      throw new IllegalArgumentException(
          "expected a number from 0 to " + points.size() + ", not " + number);
    }
    return points.filter(point -> point.number == number);
  }
}
