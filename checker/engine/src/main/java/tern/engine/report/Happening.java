package tern.engine.report;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The description of one step of a trace, as a sequence diagram shows it.
///
/// @param event the action with its parameters
/// @param node the index of the node that took the step
/// @param received the message that the step consumed, or null
/// @param changes the changes to the node's value, one line each
/// @param sent the step's effects, such as sent messages, one line each; a broadcast has one line
/// @param fate the fate of the `received` message
public record Happening(
    String event,
    int node,
    @Nullable Received received,
    List<String> changes,
    List<String> sent,
    Fate fate) {

  /// The value of [Received#sentIn] for a message that is part of the initial state.
  public static final int AT_START = 0;

  /// The outcome for a message that a step takes from its channel.
  public enum Fate {
    DELIVERED,
    LOST,
    DUPLICATED
  }

  /// A message that a step consumed.
  ///
  /// @param from the index of the sending node
  /// @param sentIn the number of the step that sent the message, from 1; or 0 if the message is
  ///   part of the initial state
  public record Received(int from, String message, int sentIn) {}

  public Happening {
    changes = List.copyOf(changes);
    sent = List.copyOf(sent);
  }

  /// Describes a step that neither loses nor duplicates a message.
  public Happening(
      String event,
      int node,
      @Nullable Received received,
      List<String> changes,
      List<String> sent) {
    this(event, node, received, changes, sent, Fate.DELIVERED);
  }
}
