package tern.checker.ceph.model;

import java.util.ArrayList;
import java.util.List;

/// Extracts the text of a model file's leading comment, without comment markers and borders.
final class ModelComment {
  private static final String DECORATION = "\\(*)-=";

  private ModelComment() {}

  static String of(String text) {
    List<String> said = new ArrayList<>();
    boolean inside = false;
    for (String line : (Iterable<String>) text.lines()::iterator) {
      String content = line.strip();
      boolean begins = content.startsWith("(*");
      boolean comment = inside || begins || content.startsWith("\\*") || content.startsWith("*");
      if (!comment && !content.isEmpty()) {
        break;
      }
      int end = inside || begins ? content.indexOf("*)", begins ? 2 : 0) : -1;
      inside = (inside || begins) && end < 0;
      said.add(undecorated(end < 0 ? content : content.substring(0, end)));
      if (end >= 0 && end + 2 < content.length()) {
        break;
      }
    }
    return String.join("\n", said).strip();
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
