package tern.lab.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import tern.support.UserError;

/// Cuts a sequence of files into lines, block by block. Closes each file at its end.
final class LineReader {
  private static final int BUFFER_SIZE = 1 << 16;

  /// The offset of the word `ustar` in a tar archive.
  private static final int TAR_MAGIC_OFFSET = 257;

  private final Deque<LogFile> unread;
  private final Consumer<String> notes;

  /// Allocated for the first line, because a directory may have thousands of small files.
  private byte[] buffer = {};

  /// The filled part of the buffer, with one character for each byte.
  private String block = "";

  /// The index in the block of the next line.
  private int position;

  private long lineNumber;
  private boolean endsLinesWithCr;
  private boolean hasReportedLongLine;
  private boolean isCutOff;

  /// Creates a reader that tells `notes` of any text that it loses.
  LineReader(List<LogFile> files, Consumer<String> notes) {
    this.unread = new ArrayDeque<>(files);
    this.notes = notes;
  }

  /// Moves `line` to the next line, and returns whether there is one.
  boolean advance(LogLine line) {
    int end = block.indexOf('\n', position);
    while (end < 0) {
      if (unread.isEmpty()) {
        return false;
      } else if (fill()) {
        end = block.indexOf('\n');
      } else if (block.isEmpty()) {
        unread.removeFirst().close();
        lineNumber = 0;
      } else {
        end = block.length();
      }
    }
    line.parse(block, position, end);
    position = Math.min(end + 1, block.length());
    lineNumber++;
    return true;
  }

  /// Returns the name of the current line's file.
  String fileName() {
    return unread.getFirst().name;
  }

  /// Returns the number of the current line in its file, from 1.
  long lineNumber() {
    return lineNumber;
  }

  /// Whether a file could not be read to its end.
  boolean isCutOff() {
    return isCutOff;
  }

  /// Appends more of the file to the unread part of the block, and returns false at its end. Keeps
  /// only the start of a line that is longer than half the buffer.
  private boolean fill() {
    if (buffer.length == 0) {
      buffer = new byte[BUFFER_SIZE];
    }
    int kept = Math.min(block.length() - position, BUFFER_SIZE / 2);
    if (kept < block.length() - position) {
      reportLongLine();
    }
    System.arraycopy(buffer, position, buffer, 0, kept);
    position = 0;
    var file = unread.getFirst();
    try {
      int length = file.read(buffer, kept);
      block = new String(buffer, 0, kept + Math.max(length, 0), ISO_8859_1);
      if (lineNumber == 0) {
        detectFormat();
      }
      if (endsLinesWithCr) {
        block = block.replace('\r', '\n');
      }
      return length >= 0;
    } catch (IOException _) {
      isCutOff = true;
      notes.accept("%s is cut off or damaged after line %s".formatted(file.name, lineNumber));
      file.close();
      block = "";
      return false;
    }
  }

  private void reportLongLine() {
    if (!hasReportedLongLine && block.contains("\"backtrace\"")) {
      hasReportedLongLine = true;
      notes.accept(
          "%s:%s is too long for a log, and may lose crashes; save its JSON in a file of its own"
              .formatted(fileName(), lineNumber + 1));
    }
  }

  /// Inspects the first block of a file.
  private void detectFormat() {
    if (block.startsWith("ustar", TAR_MAGIC_OFFSET) && block.contains("\0")) {
      throw new UserError(fileName() + " is a tar archive; unpack it, and name its directory");
    }
    endsLinesWithCr = block.indexOf('\n') < 0 && block.indexOf('\r') < block.lastIndexOf('\r');
  }
}
