package tern.words.waiting;

import java.util.function.Predicate;
import tern.kernel.Message;

/// A message that a rank expects from another rank, with the request that asks for it.
///
/// @param what the name of the expected message, such as "r1's MExportDirAck"
/// @param answer selects the expected message
/// @param question selects the request
record Exchange(String what, Predicate<Message> answer, Predicate<Message> question) {
  /// Creates an exchange for a message that is sent without a request.
  Exchange(String what, Predicate<Message> answer) {
    this(what, answer, _ -> false);
  }
}
