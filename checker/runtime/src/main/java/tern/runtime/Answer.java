package tern.runtime;

import tern.kernel.Rank;
import tern.runtime.wire.Bytes;

/// The outcome of a [Request].
public sealed interface Answer {
  /// Success with an empty result.
  Answer DONE = new Done(Bytes.EMPTY);

  /// The operation succeeded, with the given result.
  record Done(Bytes result) implements Answer {}

  /// The operation was not executed here. Retry at the rank `hint`, which knows more about the
  /// directory's authority.
  record Elsewhere(Rank hint) implements Answer {}

  /// The operation was refused and had no effect.
  record Refused(String reason) implements Answer {}

  /// The connection was lost or the call timed out. The operation may or may not have been
  /// executed.
  record Unknown() implements Answer {}
}
