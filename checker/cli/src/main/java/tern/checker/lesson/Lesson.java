package tern.checker.lesson;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A lesson in the form that the page reads. The texts are [Prose].
///
/// @param id the lesson's name in addresses
/// @param label the lesson's number or letter
/// @param parts the tasks, under the keys `try`, `predict` and `break`
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Lesson(
    String id,
    String label,
    String title,
    List<Object> idea,
    Map<String, Task> parts,
    @Nullable Concept concept) {
  /// The general idea that a lesson illustrates, such as a commit point.
  public record Concept(String name, List<Object> text) {}

  /// Returns the results of the searches, such as `Try it takes 7 steps, Predict is unreachable`.
  public String summary() {
    return parts.entrySet().stream()
        .map(it ->
            LessonFile.heading(it.getKey())
                + (it.getValue().steps() == Task.NEVER
                    ? " is unreachable"
                    : " takes " + steps(it.getValue().steps())))
        .collect(Collectors.joining(", "));
  }

  /// Returns a number of steps in words.
  public static String steps(int count) {
    return count + (count == 1 ? " step" : " steps");
  }
}
