package tern.checker.conform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import tern.tla.TextFiles;
import tern.tla.UserError;

/// Reads a TLA+ module or a TLC configuration as text, and blanks out parts so that the rest keeps
/// its position.
final class TlaText {
  private static final Pattern OUTSIDE_COMMENT =
      Pattern.compile("\\(\\*|\\\\\\*.*|\"(?:[^\"\\\\\\n]|\\\\.)*+\"");
  private static final Pattern INSIDE_COMMENT = Pattern.compile("\\(\\*|\\*\\)");

  private TlaText() {}

  /// Returns the text of a module. Like TLC, accepts bytes that are not UTF-8, as in old comments.
  static String read(Path module) {
    try {
      return TextFiles.decode(Files.readAllBytes(module));
    } catch (IOException e) {
      throw new UserError("cannot read " + module + ": " + TextFiles.reason(e), e);
    }
  }

  /// Returns `text` with spaces in place of its strings and comments. Block comments may nest.
  static String code(String text) {
    return blanked(text, true);
  }

  /// Returns `text` with spaces in place of its comments.
  static String withoutComments(String text) {
    return blanked(text, false);
  }

  private static String blanked(String text, boolean strings) {
    var code = new StringBuilder(text);
    var mark = OUTSIDE_COMMENT.matcher(text);
    int depth = 0;
    int start = 0;
    while (mark.usePattern(depth == 0 ? OUTSIDE_COMMENT : INSIDE_COMMENT).find(start)) {
      if (strings || !mark.group().startsWith("\"")) {
        blank(code, depth == 0 ? mark.start() : start, mark.end());
      }
      depth +=
          switch (mark.group()) {
            case "(*" -> 1;
            case "*)" -> -1;
            default -> 0;
          };
      start = mark.end();
    }
    return code.toString();
  }

  /// Replaces the characters from `start` to before `end` with spaces, apart from line breaks.
  static void blank(StringBuilder text, int start, int end) {
    for (int i = start; i < end; i++) {
      if (text.charAt(i) != '\n') {
        text.setCharAt(i, ' ');
      }
    }
  }
}
