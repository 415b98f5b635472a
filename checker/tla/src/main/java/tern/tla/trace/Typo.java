package tern.tla.trace;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/// Detects a name with a single typing mistake: a letter added, omitted or changed, or two adjacent
/// letters swapped. Names are compared without regard to case.
final class Typo {
  private Typo() {}

  /// Returns the known name of which `name` is a misspelling, or an empty result if there is none
  /// or `name` is itself known.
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
