package tern.runtime;

import tern.kernel.Rank;
import tern.runtime.wire.Bytes;

/// How a [Request] has ended.
public sealed interface Answer {
  /// Done, with nothing to tell.
  Answer DONE = new Done(Bytes.EMPTY);

  /// It has happened.
  record Done(Bytes result) implements Answer {}

  /// It has not happened; this rank knows more of the directory.
  record Elsewhere(Rank hint) implements Answer {}

  /// It has not happened.
  record Refused(String reason) implements Answer {}

  /// The connection is lost: it may have happened or not.
  record Unknown() implements Answer {}
}
