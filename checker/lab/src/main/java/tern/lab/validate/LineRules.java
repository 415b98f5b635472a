package tern.lab.validate;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A table of the starts of lines, with the action of a reader for each.
final class LineRules<T> {
  private final Map<Pattern, BiConsumer<T, Matcher>> rules = new LinkedHashMap<>();

  /// Adds a rule. It also matches after the name of a function, with which most lines begin in the
  /// releases after Nautilus.
  void on(String start, BiConsumer<T, Matcher> action) {
    rules.put(Pattern.compile("(?:\\w++ ++)??(?:" + start + ")"), action);
  }

  /// Applies the first rule that matches, and returns whether there is one.
  boolean apply(T reader, String text) {
    for (var rule : rules.entrySet()) {
      var matcher = rule.getKey().matcher(text);
      if (matcher.lookingAt()) {
        rule.getValue().accept(reader, matcher);
        return true;
      }
    }
    return false;
  }
}
