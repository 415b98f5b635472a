package tern.harness;

import java.util.Locale;

/// What an [Unreliable] network may do to the next message of a channel.
public enum Fault {
  /// The message is delayed, and later ones of its channel may overtake it.
  REORDER("Delay"),
  /// The message is lost.
  LOSS("Lose"),
  /// The message arrives twice in a row.
  DUPLICATION("Duplicate"),
  /// The connection is reset: all in flight between its two nodes is lost, and neither notices.
  RESET("Reset");

  private final String action;

  Fault(String action) {
    this.action = action;
  }

  /// What its step is called in a trace.
  public String action() {
    return action;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
