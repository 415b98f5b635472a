package tern.tla.trace;

import java.io.IOException;
import java.io.Reader;
import java.util.Arrays;

/// The text of a JSON log, cleaned as by [JsonSource] and handed on line by line. Only the last few
/// lines are kept, for error messages.
final class LogText extends Reader {
  /// The maximum length of a step, in characters.
  private static final int MAX_STEP = 4_000_000;

  /// A longer line is handed on in pieces of about this many characters.
  private static final int PIECE = 8192;

  private final String file;
  private final Reader in;

  /// The characters that have been read from `in`. Those from `position` to `limit` are unused.
  private final char[] buffer = new char[PIECE];

  private int position;
  private int limit;

  /// The cleaned text that is being handed on, and the number of its characters that have been.
  private String piece = "";

  private int handed;

  /// The beginnings of the last lines, each at its number modulo the array's length.
  private final String[] recent = new String[4];

  private char last = '\n';
  private int line;
  private int lastWithText = 1;
  private int stepLength;

  LogText(String file, Reader in) {
    this.file = file;
    this.in = in;
    Arrays.fill(recent, "");
  }

  /// Starts to count the length of another step.
  void beginStep() {
    stepLength = 0;
  }

  /// Returns the beginning of one of the last lines, or an empty string for any other line.
  String line(int number) {
    return number <= line && number > line - recent.length ? recent[number % recent.length] : "";
  }

  /// Returns the number of the last line so far that is not blank.
  int lastLine() {
    return lastWithText;
  }

  @Override
  public int read(char[] into, int offset, int length) throws IOException {
    while (handed == piece.length()) {
      if (!hasMore()) {
        return -1;
      }
      nextPiece();
    }
    int count = Math.min(length, piece.length() - handed);
    piece.getChars(handed, handed + count, into, offset);
    handed += count;
    return count;
  }

  private boolean hasMore() throws IOException {
    if (position == limit) {
      position = 0;
      limit = Math.max(0, in.read(buffer));
    }
    return position < limit;
  }

  private void nextPiece() throws IOException {
    boolean beginsLine = last == '\n' || (last == '\r' && buffer[position] != '\n');
    if (beginsLine && ++line < 0) { // the number has overflowed
      throw new TraceFormatException(file, Integer.MAX_VALUE, "the log has too many lines");
    }
    var text = new StringBuilder(64);
    do {
      last = buffer[position++];
      text.append(last);
    } while (last != '\n' && last != '\r' && hasMore() && !isFull(text));
    piece = JsonSource.withoutWrapping(text.toString());
    handed = 0;
    if (beginsLine) {
      recent[line % recent.length] = piece.stripTrailing();
    }
    if (!piece.isBlank()) {
      lastWithText = line;
      stepLength += piece.length();
    }
    if (stepLength > MAX_STEP) {
      throw new TraceFormatException(file, line, "this step is longer than 4 million characters");
    }
  }

  /// Whether a piece must end here. If possible, it ends before a bracket or a colour code, so that
  /// it splits no colour code.
  private boolean isFull(CharSequence text) {
    return text.length() >= PIECE
        && (buffer[position] == '{' || buffer[position] == '\u001b' || text.length() >= 2 * PIECE);
  }

  /// Leaves the stream open. A parser closes its source at the end of the text, but the log is read
  /// again once its format is known.
  @Override
  public void close() {}
}
