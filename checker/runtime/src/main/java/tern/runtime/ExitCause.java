package tern.runtime;

import java.util.Optional;
import java.util.stream.Stream;
import tern.kernel.Internal;

/// The reason why a process stops itself. Its exit code tells that reason to its parent.
@Internal
public enum ExitCause {
  /// An assertion has failed.
  ABORTED(10),
  /// The rank's journal has lost records.
  OUTDATED_JOURNAL(11),
  /// The monitor has marked the rank as failed.
  GIVEN_UP(12),
  /// Any other reason, such as a full disk.
  OTHER(2);

  /// The words between a process and its assertion, in the last line of one that has [#ABORTED].
  public static final String ABORTS_ON = "aborts on assertion ";

  /// The exit code, which differs from those of a failing JVM, such as 1 and 3.
  public final int code;

  ExitCause(int code) {
    this.code = code;
  }

  /// Returns the cause with this exit code; empty if the process has not stopped itself.
  public static Optional<ExitCause> of(int code) {
    return Stream.of(values()).filter(it -> it.code == code).findFirst();
  }
}
