package tern.tla.trace;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/// A name with one slip of the keyboard: a letter added, left out or changed, or two in the wrong
/// order. Letters of the other case are none.
final class Typo {
  private Typo() {}

  /// Which of the `known` names is meant, if this is not one of them.
  static Optional<String> of(String name, Collection<String> known) {
    return known.contains(name)
        ? Optional.empty()
        : known.stream().filter(meant -> isTypoOf(lower(name), lower(meant))).findFirst();
  }

  private static String lower(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  private static boolean isTypoOf(String name, String meant) {
    int shorter = Math.min(name.length(), meant.length());
    int start = 0;
    while (start < shorter && name.charAt(start) == meant.charAt(start)) {
      start++;
    }
    int end = 0;
    while (end < shorter - start
        && name.charAt(name.length() - 1 - end) == meant.charAt(meant.length() - 1 - end)) {
      end++;
    }
    String left = name.substring(start, name.length() - end);
    String right = meant.substring(start, meant.length() - end);
    return (left.length() <= 1 && right.length() <= 1)
        || (left.length() == 2 && new StringBuilder(left).reverse().toString().equals(right));
  }
}
