package tern.page.build;

import java.util.List;

/// A situation that the reader is to reach, or to say of whether it can be reached.
///
/// @param set the constants that differ from the model's, `NAME=VALUE` on a line each
/// @param repairs those in force: names, `all`, or `all -NAME`
/// @param rules those that are taken away, such as `order`
/// @param rule what is taken away, as a sentence
/// @param begin the steps that have been taken before
/// @param goal the situation, in the language of `tern find`
/// @param steps how many more a shortest trace there takes, or [#NEVER]
/// @param text what is asked
/// @param done what is said afterwards
public record Task(
    String model,
    String set,
    String repairs,
    String rules,
    String rule,
    List<String> begin,
    String goal,
    int steps,
    String text,
    String done) {
  /// No trace leads to the goal.
  public static final int NEVER = -1;
}
