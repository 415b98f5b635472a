package tern.cli.teach.lesson;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.engine.text.Text;

/// A lesson in the form that the page reads. The texts are [MarkdownTree].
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

  /// Returns the results of the searches, such as `Try it takes 7 steps; Predict's answer is
  /// confirmed (no)`.
  public String summary() {
    return parts.keySet().stream().map(this::summary).collect(Collectors.joining("; "));
  }

  private String summary(String part) {
    int length = Objects.requireNonNull(parts.get(part)).steps();
    var answer = length == Task.NEVER ? "no" : "yes, after " + Text.count(length, "step");
    return LessonFile.heading(part)
        + (part.equals("predict")
            ? "'s answer is confirmed (" + answer + ")"
            : " takes " + Text.count(length, "step"));
  }
}
