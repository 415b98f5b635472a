package tern.lab.validate;

import tern.lab.log.LogEntry;

/// A line of a log that the kernel cannot account for.
final class LogMismatch extends RuntimeException {
  private static final long serialVersionUID = 1;

  final transient LogEntry at;

  LogMismatch(LogEntry at, String message) {
    super(
        message,
        /* cause= */ null,
        /* enableSuppression= */ false,
        /* writableStackTrace= */ false);
    this.at = at;
  }

  /// Throws a mismatch unless Ceph and the kernel have the same value for a subject.
  static void requireEqual(LogEntry at, String subject, Object ceph, Object kernel) {
    if (!ceph.equals(kernel)) {
      throw new LogMismatch(
          at, "%s is %s in Ceph, but %s in the kernel".formatted(subject, ceph, kernel));
    }
  }
}
