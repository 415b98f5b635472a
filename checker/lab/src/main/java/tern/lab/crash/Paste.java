package tern.lab.crash;

import java.util.regex.Pattern;

/// Text that may have been quoted and wrapped, as in a mail. Removes the quotation marks at the
/// margin, and joins the words that the wrapping has split.
final class Paste {
  private static final Pattern MARGIN = Pattern.compile("(?: ?>)++ ?");

  /// The widths of a full line of a mail, which may end in the middle of a long word.
  private static final int MIN_FULL_WIDTH = 70;

  private static final int MAX_FULL_WIDTH = 82;

  /// The ends of the words that a space follows in a crash.
  private static final Pattern WHOLE_WORD =
      Pattern.compile(
          """
          (?: [\\s'"(] (?: In | function | void | bool | int | FAILED | ceph | version | Caught | signal
                        | Segmentation | terminate | called | after | throwing | an | instance | of | [=!<>&|]+ )
            | \\d: | \\.cc: | , )$
          """,
          Pattern.COMMENTS);

  /// The start of JSON or of a log's line, which continues no word.
  private static final Pattern NEW_RECORD =
      Pattern.compile("\\[?\\{|\\[]?$|(\\S{3,5} +\\d+ |\\d{4}-\\d\\d-\\d\\d.)\\d\\d:");

  private final StringBuilder text = new StringBuilder();
  private String lastLine = "";

  static String restore(String pasted) {
    var paste = new Paste();
    pasted.lines().forEach(paste::add);
    return paste.take();
  }

  /// Appends a line, and returns the index at which it begins.
  int add(String line) {
    var margin = MARGIN.matcher(line);
    var rest = margin.lookingAt() ? line.substring(margin.end()) : line;
    boolean full = lastLine.length() >= MIN_FULL_WIDTH && lastLine.length() <= MAX_FULL_WIDTH;
    if (!text.isEmpty() && !(full && continuesWord(rest))) {
      text.append('\n');
    }
    lastLine = line;
    return text.append(rest).length() - rest.length();
  }

  private boolean continuesWord(String line) {
    return !NEW_RECORD.matcher(line).lookingAt()
        && (line.startsWith("_") || line.startsWith(":") || !WHOLE_WORD.matcher(lastLine).find());
  }

  /// Returns the text so far, and forgets it.
  String take() {
    var taken = text.toString();
    text.setLength(0);
    return taken;
  }
}
