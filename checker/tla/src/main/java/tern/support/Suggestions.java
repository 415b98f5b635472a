package tern.support;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Suggests valid names for a misspelt one.
public final class Suggestions {
  private static final int MAX_SUGGESTIONS = 3;
  private static final int MAX_LISTED = 5;

  /// The maximum length of an input that is compared with the valid names. No valid name is nearly
  /// this long.
  private static final int MAX_NAME_LENGTH = 200;

  private Suggestions() {}

  /// Returns up to three of `names` that resemble `name`, closest first. A candidate qualifies if
  /// it begins with `name`, or is within a small edit distance of it.
  public static List<String> to(String name, Collection<String> names) {
    if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
      return List.of();
    }
    int tolerance = Math.max(2, name.length() / 3);
    return names.stream()
        .filter(candidate -> candidate.startsWith(name) || distance(name, candidate) <= tolerance)
        .sorted(Comparator.comparingInt(candidate -> distance(name, candidate)))
        .limit(MAX_SUGGESTIONS)
        .toList();
  }

  /// Returns the five of `names` that are most similar to `name`, even if none is close. Names that
  /// contain `name` come first; apart from that, the order is by edit distance.
  private static List<String> closest(String name, Collection<String> names) {
    if (name.length() > MAX_NAME_LENGTH) {
      return names.stream().limit(MAX_LISTED).toList();
    }
    return names.stream()
        .sorted(
            Comparator.comparing((String candidate) -> !candidate.contains(name))
                .thenComparingInt(candidate -> distance(name, candidate)))
        .limit(MAX_LISTED)
        .toList();
  }

  /// Returns a suffix such as `, did you mean X?` for a message about an unknown name, or an empty
  /// string if no name is close.
  public static String suggestion(String name, Collection<String> names) {
    return suggestionOr(name, names, "");
  }

  /// Returns the [#suggestion], or `otherwise` if no name is close.
  public static String suggestionOr(String name, Collection<String> names, String otherwise) {
    List<String> near = to(name, names);
    return near.isEmpty() ? otherwise : ", did you mean " + String.join(" or ", near) + "?";
  }

  /// Returns a suffix for an error message about an unknown name. The suffix is a [#suggestion] if
  /// a valid name is close. Otherwise it lists a few valid names and says where to find the others.
  ///
  /// @param all the words that precede "them all" in the suffix; for example, "tern findings lists"
  ///   gives "(tern findings lists them all)"
  public static String hint(String name, Collection<String> names, String all) {
    String suggestion = suggestion(name, names);
    if (!suggestion.isEmpty()) {
      return suggestion;
    }
    return names.size() <= MAX_LISTED
        ? "; valid names: " + String.join(", ", names)
        : "; valid names include %s (%s them all)"
            .formatted(String.join(", ", closest(name, names)), all);
  }

  /// Returns the element of `names` that `name` spells with one mistake: a letter added, omitted or
  /// changed, or two adjacent letters swapped. Case is ignored. The result is empty if there is no
  /// such element, or if `name` is itself valid.
  public static Optional<String> misspelt(String name, Collection<String> names) {
    String typed = name.toLowerCase(Locale.ROOT);
    return names.contains(name) || name.length() > MAX_NAME_LENGTH
        ? Optional.empty()
        : names.stream().filter(it -> isTypo(typed, it.toLowerCase(Locale.ROOT))).findFirst();
  }

  private static boolean isTypo(String typed, String meant) {
    for (int i = 1; i < typed.length(); i++) {
      if (meant.equals(
          typed.substring(0, i - 1)
              + typed.charAt(i)
              + typed.charAt(i - 1)
              + typed.substring(i + 1))) {
        return true;
      }
    }
    return distance(typed, meant) <= 1;
  }

  /// Returns the edit distance: the number of characters to insert, delete or replace.
  private static int distance(String a, String b) {
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int changed = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(changed, Math.min(row[j], row[j - 1]) + 1);
      }
    }
    return row[b.length()];
  }
}
