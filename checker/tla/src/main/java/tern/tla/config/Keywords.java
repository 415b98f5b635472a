package tern.tla.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.support.Suggestions;

/// The keywords that begin a section of a TLC configuration.
final class Keywords {
  private static final List<String> SUPPORTED =
      List.of(
          """
          SPECIFICATION INIT NEXT CONSTANT CONSTANTS INVARIANT INVARIANTS PROPERTY PROPERTIES
          CHECK_DEADLOCK ALIAS
          """
              .split("\\s+"));

  private static final String BOUNDS =
      "remove it, and lower one of the Max... constants to limit the states";
  private static final String TLC = "remove it, or run TLC directly";

  /// The keywords of TLC that Tern rejects, each with advice on what to do instead.
  private static final Map<String, String> UNSUPPORTED =
      Map.ofEntries(
          Map.entry("SYMMETRY", "remove it, since the spec has no model values to permute"),
          Map.entry("VIEW", "remove it, since Tern compares states by all their variables"),
          Map.entry("CONSTRAINT", BOUNDS),
          Map.entry("CONSTRAINTS", BOUNDS),
          Map.entry("ACTION_CONSTRAINT", BOUNDS),
          Map.entry("ACTION_CONSTRAINTS", BOUNDS),
          Map.entry("TYPE", TLC),
          Map.entry("TYPE_CONSTRAINT", TLC),
          Map.entry("POSTCONDITION", TLC),
          Map.entry("POSTCONDITIONS", TLC),
          Map.entry("_POSSIBLE", TLC),
          Map.entry("_PERIODIC", TLC),
          Map.entry("_RL_REWARD", TLC));

  /// The minimum length of a word that gets a spelling hint. A shorter word would match keywords by
  /// accident.
  private static final int MIN_HINT_LENGTH = 3;

  private Keywords() {}

  static boolean has(String word) {
    return SUPPORTED.contains(word) || UNSUPPORTED.containsKey(word);
  }

  /// Returns the error message for a keyword of TLC that Tern does not support, or null for any
  /// other word.
  static @Nullable String refusal(String word) {
    var instead = UNSUPPORTED.get(word);
    return instead == null ? null : word + " is not supported: " + instead;
  }

  /// Returns a suffix such as `, did you mean INIT?` if `word` resembles a keyword, or else an
  /// empty string.
  static String hint(String word) {
    return word.length() < MIN_HINT_LENGTH
        ? ""
        : Suggestions.suggestion(word.toUpperCase(Locale.ROOT), SUPPORTED);
  }
}
