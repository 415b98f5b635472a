package tern.checker.ceph.run;

/// The reason why a process of a run has exited without being killed.
enum ExitCause {
  /// An assertion has failed.
  ABORTED,
  /// The rank's journal has lost records.
  OUTDATED_JOURNAL,
  /// The monitor has marked the rank as failed.
  GIVEN_UP,
  /// A cause outside the protocol, such as an error of the JVM.
  OTHER;

  /// Classifies the line from [ProcessGroup#whyEnded(String)]. A process that stops itself always
  /// has the same exit code, so only the last line that it prints tells the causes apart.
  static ExitCause of(String line) {
    if (line.contains("aborts on assertion")) {
      return ABORTED;
    }
    if (line.contains("has an outdated journal")) {
      return OUTDATED_JOURNAL;
    }
    return line.contains("has given it up") ? GIVEN_UP : OTHER;
  }
}
