package tern.harness;

import java.util.Locale;

/// A fault that an [Unreliable] network can inject at the head of a channel.
public enum Fault {
  /// The message is delayed, and later messages on its channel may overtake it.
  REORDER("Delay"),
  /// The message is lost.
  LOSS("Lose"),
  /// The message arrives twice in a row.
  DUPLICATION("Duplicate"),
  /// The connection is reset: all messages in flight between its two nodes are lost, and neither
  /// node is notified.
  RESET("Reset");

  private final String action;

  Fault(String action) {
    this.action = action;
  }

  /// Returns the name under which this fault appears as an action in a trace, such as `Lose`.
  public String action() {
    return action;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
