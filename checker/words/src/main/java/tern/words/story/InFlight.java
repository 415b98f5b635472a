package tern.words.story;

import tern.checker.value.Value;

/// A message that was sent and has not arrived.
///
/// @param sentIn the step that sent it; 0 for the start
public record InFlight(Node from, Node to, Value message, int sentIn) {
  static InFlight of(Mail.Letter letter) {
    return new InFlight(letter.from(), letter.to(), letter.message(), letter.sentIn());
  }

  /// Its type and number.
  public String name() {
    return Words.message(message);
  }

  /// What it is about.
  public String about() {
    return Words.about(message);
  }

  /// The same in everyday words.
  public String says() {
    return Speech.message(message);
  }
}
