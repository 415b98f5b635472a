package tern.engine.text;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Formats text that is the same in every locale.
public final class Text {
  private Text() {}

  /// Formats numbers as in `1,234.5`. [String#formatted] takes separators and digits from the
  /// default locale, so use that only with `%s`.
  @SuppressWarnings("AnnotateFormatMethod") // the engine does not depend on Error Prone
  public static String format(String format, @Nullable Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }

  /// Returns a number with its noun, such as `1 step` or `2,000 steps`.
  public static String count(long number, String noun) {
    return Text.format("%,d %s%s", number, noun, number == 1 ? "" : "s");
  }

  /// Returns one or more items in the form `a, b and c`.
  public static String listed(List<String> items, String conjunction) {
    var others = String.join(", ", items.subList(0, items.size() - 1));
    return items.size() == 1 ? items.getLast() : others + " " + conjunction + " " + items.getLast();
  }
}
