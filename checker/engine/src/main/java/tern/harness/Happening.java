package tern.harness;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The description of one step of a trace, as a sequence diagram shows it.
///
/// @param event the action with its parameters
/// @param node the index of the node that took the step
/// @param received the message that the step consumed, or null
/// @param changes the changes to the node's value, one line each
/// @param sent the step's effects, such as sent messages, one line each
public record Happening(
    String event, int node, @Nullable Received received, List<String> changes, List<String> sent) {

  /// A message that a step consumed.
  ///
  /// @param from the index of the sending node
  /// @param sentIn the number of the step that sent the message, from 1
  public record Received(int from, String message, int sentIn) {}

  public Happening {
    changes = List.copyOf(changes);
    sent = List.copyOf(sent);
  }
}
