package tern.cli.teach.lesson;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/// A task in a lesson or exercise: the reader must reach a goal state, or predict whether such a
/// state is reachable. The texts are [MarkdownTree].
///
/// @param rule the switched-off rule, as a sentence for the reader
/// @param begin the steps that are taken before the reader starts
/// @param goal the predicate that a goal state satisfies, in the language of `tern find`
/// @param steps the length of a shortest path from the end of `begin` to the goal, or [#NEVER]
/// @param text the instruction or question
/// @param done the conclusion that is shown afterwards
public record Task(
    @JsonUnwrapped Setup setup,
    List<Object> rule,
    List<String> begin,
    String goal,
    int steps,
    List<Object> text,
    List<Object> done) {
  /// The value of `steps` if the goal is unreachable.
  public static final int NEVER = -1;

  /// The protocol of a task.
  ///
  /// @param set the constants that differ from the model's, one `NAME=VALUE` on each line
  /// @param repairs the enabled repairs: names, `all`, or `all -NAME`
  /// @param rules the rules that are switched off, such as `order`
  public record Setup(String model, String set, String repairs, String rules) {}
}
