package tern.runtime;

import org.jspecify.annotations.Nullable;

/// What users ask of a rank.
///
/// Contract: every read and write goes through the node, which pins the directory; nobody is told
/// of success but by [#answer]. A request that is repeated is applied again.
public interface Requests {
  /// The next request that has arrived, or null.
  @Nullable Request receive();

  /// Answers without waiting for the user.
  void answer(Request request, Answer answer);
}
