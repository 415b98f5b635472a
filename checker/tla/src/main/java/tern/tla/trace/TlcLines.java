package tern.tla.trace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// TLC's text output, cleaned of the text that logs, mail programs and Markdown add. It also
/// records where each state begins.
///
/// If a state's heading has a prefix, such as a timestamp, that prefix is also removed from the
/// lines that follow the heading.
final class TlcLines {
  /// The position of a state's heading in TLC's output. `line` is its line number, and `end` is the
  /// index in [#text] at which the heading ends.
  record Place(TlcHeading heading, int line, int end) {}

  private final StringBuilder plain = new StringBuilder();
  private final List<Place> places = new ArrayList<>();

  /// The index in `plain` at which each line begins. The first `lines` entries are in use.
  private int[] starts = new int[1024];

  private int lines;
  private LogPrefix prefix = LogPrefix.NONE;

  private TlcLines() {}

  static TlcLines of(String text) {
    TlcLines lines = new TlcLines();
    boolean html = PlainText.isHtml(text);
    char end = text.indexOf('\n') < 0 ? '\r' : '\n';
    int position = 0;
    while (position < text.length()) {
      int next = text.indexOf(end, position);
      int last = next < 0 ? text.length() : next;
      String line = text.substring(position, last);
      lines.add(PlainText.of(html ? PlainText.ofHtml(line) : line), next >= 0);
      position = last + 1;
    }
    return lines;
  }

  private void add(String line, boolean ended) {
    if (lines == starts.length) {
      starts = Arrays.copyOf(starts, 2 * lines);
    }
    starts[lines++] = plain.length();
    @Nullable TlcHeading heading = TlcHeading.of(line);
    if (heading != null) {
      prefix = new LogPrefix(line.substring(0, heading.start()));
      plain.append(line, heading.start(), line.length());
      places.add(new Place(heading, lines, plain.length()));
    } else if (!isFence(line)) {
      plain.append(line, prefix.end(line), line.length());
    }
    if (ended) {
      plain.append('\n');
    }
  }

  /// Whether a line opens or closes a Markdown code block.
  private boolean isFence(String line) {
    String rest = line.substring(prefix.end(line)).strip();
    return rest.startsWith("```") || rest.startsWith("~~~");
  }

  String text() {
    return plain.toString();
  }

  List<Place> places() {
    return places;
  }

  /// Returns the line number in the file, from 1, of the character at `position` in [#text].
  int lineAt(int position) {
    int found = Arrays.binarySearch(starts, 0, lines, position);
    // Inside a line, the search gives the index of the next line, which is this line's number.
    return found < 0 ? -found - 1 : found + 1;
  }
}
