package tern.lab.crash;

import static java.util.Map.entry;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Pasted text without the escapes of JSON, syslog and HTML.
final class UnescapedText {
  private static final Map<String, String> ESCAPES =
      Map.ofEntries(
          entry("\\n", " "),
          entry("#012", " "),
          entry("\u00a0", " "),
          entry("\\\"", "\""),
          entry("\\u003e", ">"),
          entry("&gt;", ">"),
          entry("&lt;", "<"),
          entry("&amp;", "&"),
          entry("&quot;", "\""),
          entry("&#39;", "'"));

  private static final Pattern ESCAPE =
      Pattern.compile(
          ESCAPES.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")));

  /// For the index after each replaced escape, the number of characters removed up to there.
  private final NavigableMap<Integer, Integer> removed = new TreeMap<>(Map.of(0, 0));

  final String text;

  UnescapedText(String escaped) {
    text = ESCAPE.matcher(escaped).replaceAll(this::replace);
  }

  private String replace(MatchResult escape) {
    var plain = ESCAPES.getOrDefault(escape.group(), "");
    int total = removed.lastEntry().getValue() + escape.group().length() - plain.length();
    removed.put(escape.end() - total, total);
    return Matcher.quoteReplacement(plain);
  }

  /// Returns the index in the escaped text that corresponds to an index in [#text].
  int originalIndex(int index) {
    return index + removed.floorEntry(index).getValue();
  }
}
