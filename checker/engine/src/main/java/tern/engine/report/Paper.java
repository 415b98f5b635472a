package tern.engine.report;

import java.util.ArrayList;
import java.util.List;
import tern.engine.text.Plain;

/// The output format of text diagrams: the width in columns, and whether to use ANSI colours.
public record Paper(int width, boolean colour) {
  /// The format for files and pipes: 100 columns, no colour.
  public static final Paper PLAIN = new Paper(100, false);

  /// The minimum width of a diagram. A smaller width is raised to this value.
  public static final int LEAST = 80;

  public Paper {
    width = Math.max(LEAST, width);
  }

  /// A text style for coloured output.
  public enum Ink {
    /// The terminal's default style.
    NORMAL(""),
    /// Bold, for emphasis.
    BOLD("1"),
    /// Faint, for minor details.
    FAINT("2"),
    /// Bold red, for errors and violations.
    BAD("1;31"),
    /// Cyan, for protocol messages.
    MESSAGE("36");

    private final String code;

    Ink(String code) {
      this.code = code;
    }
  }

  /// Returns `text` wrapped in the ANSI codes of a style, or unchanged if colour is off.
  public String dress(String text, Ink ink) {
    return colour && ink != Ink.NORMAL && !text.isEmpty()
        ? "\033[" + ink.code + "m" + text + "\033[0m"
        : text;
  }

  /// Wraps `words` at spaces into lines of at most `width` characters; a longer word is not split.
  /// The first line keeps its leading spaces, and the others are indented by `hang`. Control
  /// characters are escaped by [Plain], so the text may be untrusted.
  public static List<String> wrap(String words, int width, int hang) {
    String text = Plain.of(words);
    List<String> lines = new ArrayList<>();
    String stripped = text.stripLeading();
    StringBuilder line = new StringBuilder(text.substring(0, text.length() - stripped.length()));
    boolean begun = false;
    for (String word : stripped.split(" ", -1)) {
      if (begun && line.length() + 1 + word.length() > width) {
        lines.add(line.toString());
        line.setLength(0);
        line.append(" ".repeat(hang)).append(word);
      } else {
        line.append(begun ? " " : "").append(word);
      }
      begun = true;
    }
    lines.add(line.toString());
    return lines;
  }
}
