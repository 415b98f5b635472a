package tern.ceph.play;

import java.util.Locale;

/// The way in which a step breaks an [Assumption], if it breaks one.
///
/// @param place the position, from 1, of the step's message in its channel
public record BrokenAssumption(Kind kind, int place) {
  /// The value for a step that breaks no rule.
  public static final BrokenAssumption NONE = new BrokenAssumption(Kind.NONE, 1);

  /// Returns the value for a step that takes no message out of order.
  static BrokenAssumption of(Kind kind) {
    return new BrokenAssumption(kind, 1);
  }

  /// The ways in which a step can break a rule. Each has one template for the step's label and one
  /// for its explanation. In a template, `@` stands for the text that the step would have if it
  /// broke no rule.
  public enum Kind {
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

  public String label(String usual) {
    return kind.label.replace("@", usual);
  }

  public String sentence(String usual) {
    return kind.sentence.replace("@", usual);
  }

  /// Returns the suffix that is added to the title of a step that breaks a rule. For example,
  /// `~lost` marks a lost message, and `~2` a message that is received from the second position of
  /// its channel. The suffix is empty for a normal step.
  public String suffix() {
    return switch (kind) {
      case NONE -> "";
      case OVERTAKES -> "~" + place;
      default -> "~" + kind.name().toLowerCase(Locale.ROOT);
    };
  }
}
