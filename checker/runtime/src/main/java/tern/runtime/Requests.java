package tern.runtime;

import org.jspecify.annotations.Nullable;

/// The source of users' requests to a rank, and the destination of the answers.
///
/// Contract: every read and write goes through the node, which pins the directory. The host must
/// report success to a user only through [#answer]. Requests are not deduplicated: a repeated one
/// is applied again.
public interface Requests {
  /// Returns the next request that has arrived, or null. Must not block.
  @Nullable Request receive();

  /// Sends the answer to a request without blocking.
  void answer(Request request, Answer answer);
}
