package tern.tools.docs;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A command's output as the manual shows it. A line `...` stands for any number of omitted lines.
/// Times, rates, amounts of memory and process ids match any other such value.
record ShownOutput(String text) {
  private static final String OMISSION = "...";
  private static final Pattern MEASUREMENT =
      Pattern.compile(
          " *(?<![\\w.,])(?:"
              + "[\\d,]+(?:\\.\\d+)? (?:s|ms|min|[KMG]i?B|(?:states|events|steps)(?: a| per) second)\\b"
              + "|\\d+\\.\\d+(?!\\.?\\d)"
              + "|pid \\d+ *)");
  private static final Pattern WORD = Pattern.compile("\\w+|[^\\w\\s]");

  /// Whether `actual` consists of the shown lines, with anything in place of the omissions.
  boolean matches(String actual) {
    var pattern =
        masked(text)
            .lines()
            .map(line -> line.equals(OMISSION) ? "(?s:.*?)(?m:^)" : Pattern.quote(line + "\n"))
            .collect(joining());
    // The final mark gives an omission at the end a line start to match.
    return Pattern.matches(pattern + "∎", masked(actual) + "∎");
  }

  /// Replaces measurements by a mark, and orders a model's two rows in the table of `check`, which
  /// prints each row as soon as its case ends.
  private static String masked(String output) {
    return output
        .lines()
        .map(line -> MEASUREMENT.matcher(line.stripTrailing()).replaceAll(" #") + "\n")
        .collect(joining())
        .replaceAll("(?m)^((\\S+) sound .*\n)(\\2 seed .*\n)", "$3$1");
  }

  /// Returns the text to show for `actual`: each run of shown lines is replaced by the most similar
  /// lines of `actual`, and the omissions stay. The result always matches `actual`.
  String updatedTo(String actual) {
    if (matches(actual)) {
      return text;
    }
    var runs = text.split("(?m)^\\.\\.\\.\n", -1);
    var lines = actual.lines().map(String::stripTrailing).toList();
    var updated = new ArrayList<String>();
    int position = 0;
    for (int i = 0; i < runs.length; i++) {
      var range = mostSimilar(runs[i], lines, position, i == 0, i == runs.length - 1);
      if (range.from() > position && (updated.isEmpty() || !updated.getLast().equals(OMISSION))) {
        updated.add(OMISSION);
      }
      updated.addAll(lines.subList(range.from(), range.to()));
      position = range.to();
    }
    return updated.stream().map(line -> line + "\n").collect(joining());
  }

  /// The lines `from` (inclusive) to `to` (exclusive).
  private record Range(int from, int to) {}

  /// Returns the range of `lines`, at or after `position`, whose words are closest to those of
  /// `run`. The first run of a sample must begin at `position`, and the last must reach the end.
  private static Range mostSimilar(
      String run, List<String> lines, int position, boolean first, boolean last) {
    int end = lines.size();
    var best = new Range(first || !last ? position : end, last ? end : position);
    var wanted = words(run);
    double bestScore = 0;
    long longest = 2 * run.lines().count();
    for (int from = position; from <= (first ? position : end); from++) {
      for (int to = last ? end : from; to <= end && to - from <= longest; to++) {
        double score = similarity(wanted, words(String.join("\n", lines.subList(from, to))));
        if (score > bestScore) {
          bestScore = score;
          best = new Range(from, to);
        }
      }
    }
    return best;
  }

  private static Map<String, Long> words(String text) {
    return WORD.matcher(text)
        .results()
        .map(MatchResult::group)
        .collect(groupingBy(identity(), counting()));
  }

  /// Returns the Dice coefficient of two multisets of words: 0 if disjoint, 1 if equal.
  private static double similarity(Map<String, Long> a, Map<String, Long> b) {
    long common =
        a.entrySet().stream()
            .mapToLong(word -> Math.min(word.getValue(), b.getOrDefault(word.getKey(), 0L)))
            .sum();
    return common == 0 ? 0 : 2.0 * common / (size(a) + size(b));
  }

  private static long size(Map<String, Long> words) {
    return words.values().stream().mapToLong(Long::longValue).sum();
  }
}
