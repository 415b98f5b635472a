package tern.engine.serve;

import tern.engine.text.Text;

/// Thrown if the page cannot hold a graph. The message is a clause about the protocol.
public final class TooLargeForPageException extends RuntimeException {
  private static final long serialVersionUID = 1;

  TooLargeForPageException(String message) {
    super(message);
  }

  static TooLargeForPageException tooManyStates() {
    return new TooLargeForPageException(
        Text.format("it has more than %,d states", TitledGraph.MAX_STATES));
  }
}
