package tern.checker.lab.validate;

import tern.checker.lab.log.LogEntry;

/// A line of a log that the kernel cannot account for.
final class LogMismatch extends RuntimeException {
  private static final long serialVersionUID = 1;

  final transient LogEntry at;

  LogMismatch(LogEntry at, String message) {
    super(message, null, false, false);
    this.at = at;
  }
}
