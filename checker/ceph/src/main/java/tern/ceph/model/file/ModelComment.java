package tern.ceph.model.file;

import java.util.ArrayList;
import java.util.List;

/// Extracts the text of a model file's leading comment, without comment markers and borders.
final class ModelComment {
  private static final String DECORATION = "\\(*)-=";

  private static final String OPEN = "(*";
  private static final String CLOSE = "*)";

  private ModelComment() {}

  /// Returns the text of the comments before the first entry of a model file.
  static String of(String text) {
    List<String> lines = new ArrayList<>();
    boolean inBlock = false;
    for (String line : text.lines().map(String::strip).toList()) {
      boolean opensBlock = line.startsWith(OPEN);
      if (inBlock || opensBlock) {
        int close = line.indexOf(CLOSE, opensBlock ? OPEN.length() : 0);
        inBlock = close < 0;
        lines.add(undecorated(inBlock ? line : line.substring(0, close)));
        if (!inBlock && close + CLOSE.length() < line.length()) {
          break; // an entry follows on the same line
        }
      } else if (line.isEmpty() || line.startsWith("\\*") || line.startsWith("*")) {
        lines.add(undecorated(line));
      } else {
        break;
      }
    }
    return String.join("\n", lines).strip();
  }

  private static String undecorated(String line) {
    if (line.chars().allMatch(c -> DECORATION.indexOf(c) >= 0)) {
      return "";
    }
    int begin = 0;
    int end = line.length();
    while ("\\(*".indexOf(line.charAt(begin)) >= 0) {
      begin++;
    }
    while ("*)".indexOf(line.charAt(end - 1)) >= 0) {
      end--;
    }
    return line.substring(begin, end).strip();
  }
}
