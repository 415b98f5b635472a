package tern.harness;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// One step of a behaviour: what happened at which node.
///
/// @param event the action with its parameters
/// @param node where it happened
/// @param received the message that the step took, null if it took none
/// @param changes what changed at the node, a line each
/// @param sent what it sent, a line each
public record Happening(
    String event, int node, @Nullable Received received, List<String> changes, List<String> sent) {

  /// A message that was taken.
  ///
  /// @param sentIn the step that had sent it, from 1
  public record Received(int from, String message, int sentIn) {}

  public Happening {
    changes = List.copyOf(changes);
    sent = List.copyOf(sent);
  }
}
