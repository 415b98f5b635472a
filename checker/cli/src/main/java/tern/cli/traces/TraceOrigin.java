package tern.cli.traces;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.tla.trace.SavedTraceFile;

/// Guesses where a trace comes from, before it is parsed. The protocol decides how a trace is
/// parsed, and a file may be huge or damaged, so these methods only scan the text.
public final class TraceOrigin {
  /// The key that marks Tern's header of a trace, or the data of a page.
  private static final Pattern TERN_KEY = Pattern.compile("\"tern(Page)?\"\\s*:");

  /// The names of the main variables of Ceph's spec, as whole words.
  private static final List<Pattern> CEPH_VARIABLES =
      List.of(Pattern.compile("\\bmds\\b"), Pattern.compile("\\bnet\\b"));

  /// The JSON key `model` within the first 10,000 characters, and its value.
  private static final Pattern MODEL =
      Pattern.compile("(?s).{0,10000}?\"model\"\\s*:\\s*\"(?<name>(?:[^\"\\\\]++|\\\\.)++)\"");

  private TraceOrigin() {}

  /// Whether a trace belongs to an unknown spec: Tern did not write it, and it lacks one of the
  /// main variables of Ceph's spec.
  public static boolean isForeign(String text) {
    return !TERN_KEY.matcher(text).find() && !namesCephVariables(text);
  }

  private static boolean namesCephVariables(String text) {
    return CEPH_VARIABLES.stream().allMatch(variable -> variable.matcher(text).find());
  }

  /// Whether the text is the data of a page, as a failed test saves it.
  public static boolean isSavedPage(String text) {
    return text.contains("\"ternPage\"");
  }

  /// Like [#isSavedPage], but false for a trace that merely mentions the key.
  static boolean beginsAsSavedPage(String text) {
    return SavedTraceFile.looksLike(text);
  }

  /// Returns the model's name in the header of a JSON trace, with any escapes still in it.
  static Optional<String> modelName(String text) {
    var header = MODEL.matcher(text);
    return header.lookingAt() ? Optional.of(header.group("name")) : Optional.empty();
  }
}
