package tern.page;

import java.util.Locale;

/// How a step breaks a [Rule].
///
/// @param place which message of its channel the step takes, from 1
record Mishap(Kind kind, int place) {
  /// It breaks none.
  static final Mishap NONE = new Mishap(Kind.NONE, 1);

  /// The ways to do that, with what is said of the step; `@` is what is said of it otherwise.
  enum Kind {
    NONE("@", "@"),
    OVERTAKES("@, out of order", "This message has overtaken an earlier one. @"),
    LOST("@, lost", "The network loses the message, and nobody notices."),
    AGAIN("@, duplicated", "The network keeps a duplicate of this message. @"),
    FROZEN("@, although it is frozen", "@"),
    IGNORED("@, ignored", "The server acknowledges the warning, but does not record it."),
    UNSAVED(
        "Say “it is safe” without writing it down",
        "The directory is only in this server's memory.");

    private final String label;
    private final String sentence;

    Kind(String label, String sentence) {
      this.label = label;
      this.sentence = sentence;
    }
  }

  String label(String usual) {
    return kind.label.replace("@", usual);
  }

  String sentence(String usual) {
    return kind.sentence.replace("@", usual);
  }

  /// What stands behind the title of the event: `~2`, `~lost`, ..., or nothing.
  String suffix() {
    return switch (kind) {
      case NONE -> "";
      case OVERTAKES -> "~" + place;
      default -> "~" + kind.name().toLowerCase(Locale.ROOT);
    };
  }
}
