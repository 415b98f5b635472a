package tern.checker.lesson;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  /// Returns all lessons of the repository at `home`, in order.
  public static List<Lesson> all(Path home) {
    var all = new ArrayList<Lesson>();
    try (var files = Files.list(home.resolve("checker/page/src/main/lessons"))) {
      for (var path : files.filter(it -> it.toString().endsWith(".md")).sorted().toList()) {
        var file = LessonFile.read(path);
        var parts = new LinkedHashMap<String, Task>();
        file.parts()
            .forEach((key, it) ->
                parts.put(
                    key,
                    it.task(
                        it.get("model").value(),
                        String.join(
                            "\n", it.list("set").stream().map(Section.Entry::value).toList()),
                        it.list("begin").stream().map(Section.Entry::value).toList(),
                        it.get("steps").value().matches("\\d+")
                            ? Integer.parseInt(it.get("steps").value())
                            : Task.NEVER)));
        all.add(
            new Lesson(
                file.id(),
                String.valueOf(all.size() + 1),
                file.title(),
                file.idea(),
                parts,
                file.concept()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all;
  }
}
