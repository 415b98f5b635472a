package tern.engine.run;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.harness.Copy;

/// The figures of a search that a limit has stopped, and the remedies that follow from them.
///
/// @param levels the sizes of the last whole levels
/// @param sampled the number of states in the sample; 0 if it could not be taken
/// @param mostVaried the parts of the state that have the most values in the sample, with these
///   numbers
/// @param ignoredMessages the mean number of messages in a state that their receivers would ignore
/// @param reductions the sentences about the reductions that apply
/// @param grown the values that have grown most since the first half of the levels
public record LimitAdvice(
    int depth,
    List<Integer> levels,
    int sampled,
    List<Map.Entry<String, Integer>> mostVaried,
    double ignoredMessages,
    List<String> reductions,
    List<String> grown) {

  /// The place from which a search was started, which decides how a remedy is worded.
  public enum Caller {
    TEST,
    COMMAND
  }

  /// Returns the sentences of the advice: the reductions, and then the remedies for any protocol.
  public List<String> remedies() {
    var sentences = new ArrayList<>(reductions);
    if (!grown.isEmpty()) {
      sentences.add("If %s has no bound, add one.".formatted(Plain.of(Text.listed(grown, "or"))));
    }
    var verb = sentences.isEmpty() ? "Raise" : "Otherwise raise";
    sentences.add(verb + " the limit, use smaller constants, or fuzz.");
    return sentences;
  }

  /// Returns this advice with a sentence that qualifies its reductions, if it has any.
  public LimitAdvice withCaveat(String sentence) {
    var qualified = reductions.isEmpty() ? reductions : Copy.with(reductions, sentence);
    return new LimitAdvice(depth, levels, sampled, mostVaried, ignoredMessages, qualified, grown);
  }

  /// Returns the lines with the figures.
  public List<String> figures() {
    var lines = new ArrayList<>(List.of(Text.format("The search reached depth %,d.", depth)));
    if (levels.size() > 1) {
      var sizes =
          IntStream.range(1, levels.size())
              .mapToObj(i ->
                  Text.format(
                      "%,d (x%.2f)", levels.get(i), (double) levels.get(i) / levels.get(i - 1)));
      lines.add(sizes.collect(joining(", ", "States in its last levels: ", "")));
    }
    if (!mostVaried.isEmpty()) {
      var parts =
          mostVaried.stream()
              .map(it -> Text.format("%s %,d", Plain.of(it.getKey()), it.getValue()));
      lines.add(
          Text.format(
              "Most distinct values in %s: %s",
              Text.count(sampled, "sampled state"), parts.collect(joining(", "))));
    }
    if (ignoredMessages > 0) {
      lines.add(
          Text.format(
              "Messages in a state that their receivers would ignore: %.1f", ignoredMessages));
    }
    return lines;
  }
}
