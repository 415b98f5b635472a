package tern.lab.log;

import java.util.HexFormat;

/// A position in one line of a block of text, which moves as it reads. One instance serves all
/// lines of a log, so that reading a line allocates nothing.
final class Cursor {
  private String block = "";
  private int end;
  private int position;

  /// Moves to the start of a line, which ends before the index `stop`.
  void enter(String lines, int start, int stop) {
    block = lines;
    position = start;
    end = stop;
  }

  int position() {
    return position;
  }

  void moveTo(int index) {
    position = index;
  }

  int remaining() {
    return end - position;
  }

  /// Returns the character that lies `offset` ahead, which must be in the line.
  char peek(int offset) {
    return block.charAt(position + offset);
  }

  boolean isAtDigit() {
    return position < end && peek(0) >= '0' && peek(0) <= '9';
  }

  /// Reads up to `maxDigits` decimal digits. Returns 0 if there are none.
  int readNumber(int maxDigits) {
    int number = 0;
    for (int i = 0; i < maxDigits && isAtDigit(); i++) {
      number = number * 10 + block.charAt(position++) - '0';
    }
    return number;
  }

  /// Skips one character if it is the expected one, and returns whether it is.
  boolean skip(char expected) {
    boolean found = position < end && peek(0) == expected;
    if (found) {
      position++;
    }
    return found;
  }

  /// Skips a space, or the two bytes of the non-breaking one of a web page.
  boolean skipSpace() {
    return skip(' ') || (skip('\u00c2') && skip('\u00a0'));
  }

  void skipHexDigits() {
    while (position < end && HexFormat.isHexDigit(peek(0))) {
      position++;
    }
  }
}
