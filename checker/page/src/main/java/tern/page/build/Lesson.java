package tern.page.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tern.tla.TextFiles;
import tern.tla.UserError;

/// A lesson, read from a Markdown file in `src/main/lessons`. The manual describes the format.
///
/// @param id the lesson's name in URLs: the file name without its leading number and its extension
/// @param parts the lesson's three tasks, under the keys `try`, `predict` and `break`
public record Lesson(String id, String title, String idea, Map<String, Task> parts) {
  private static final List<String> HEADINGS = List.of("Try it", "Predict", "Break it");
  private static final List<String> PARTS = List.of("try", "predict", "break");
  private static final Pattern SETTING =
      Pattern.compile("(?m)^- (model|set|repairs|rules|rule|begin|goal|steps): (.*)\n");

  /// Returns all lessons of the repository at `home`, in order.
  public static List<Lesson> all(Path home) {
    try (var files = Files.list(home.resolve("checker/page/src/main/lessons"))) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .sorted()
          .map(Lesson::read)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Reads a lesson.
  ///
  /// @throws UserError if a section or a setting is missing or unknown
  public static Lesson read(Path file) {
    var sections = TextFiles.read(file).replace("\r\n", "\n").split("(?m)^##? ", -1);
    var headings = Arrays.stream(sections).skip(2).map(Lesson::heading).toList();
    if (!headings.equals(HEADINGS)) {
      throw new UserError(file + ": expected a title and the sections " + HEADINGS);
    }
    var parts = new LinkedHashMap<String, Task>();
    for (int i = 0; i < PARTS.size(); i++) {
      parts.put(PARTS.get(i), task(file + ", " + HEADINGS.get(i), body(sections[i + 2])));
    }
    var id = String.valueOf(file.getFileName()).replaceAll("^\\d+-|\\.md$", "");
    return new Lesson(id, heading(sections[1]), body(sections[1]), parts);
  }

  private static String heading(String section) {
    return section.lines().findFirst().orElse("").strip();
  }

  private static String body(String section) {
    return section.substring(section.indexOf('\n') + 1).strip();
  }

  private static Task task(String place, String body) {
    var settings = new HashMap<String, String>();
    SETTING
        .matcher(body)
        .results()
        .forEach(it -> settings.merge(it.group(1), it.group(2).strip(), (a, b) -> a + "; " + b));
    var texts = SETTING.matcher(body).replaceAll("").strip().split("(?m)^> ", 2);
    if (texts[0].startsWith("- ")) {
      throw new UserError(place + ": no such setting: " + heading(texts[0]));
    }
    UnaryOperator<String> setting = name -> settings.getOrDefault(name, "");
    var steps = setting.apply("steps");
    if (texts.length < 2
        || !steps.matches("never|\\d{1,4}")
        || !settings.keySet().containsAll(List.of("model", "goal"))) {
      throw new UserError(place + ": expected model, goal, steps, a task and a conclusion after >");
    }
    return new Task(
        setting.apply("model"),
        setting.apply("set").replaceAll(";\\s*", "\n"),
        setting.apply("repairs"),
        setting.apply("rules"),
        setting.apply("rule"),
        setting.apply("begin").replaceAll(";\\s*", "\n").lines().toList(),
        setting.apply("goal"),
        steps.equals("never") ? Task.NEVER : Integer.parseInt(steps),
        texts[0].strip(),
        texts[1].replaceAll("(?m)^> ?", "").strip());
  }
}
