package tern.cli.teach.lesson;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tern.ceph.model.predicate.Situation;
import tern.engine.text.Text;
import tern.support.Excerpt;
import tern.support.Suggestions;
import tern.support.UserError;

/// A task as a lesson file states it, before a search has checked it.
///
/// @param place the `FILE:LINE` of the section's heading
/// @param text the task, as [MarkdownTree]
/// @param done the conclusion, as [MarkdownTree]
record UncheckedTask(String place, List<Entry> entries, List<Object> text, List<Object> done) {
  private static final List<String> NAMES =
      List.of("model", "set", "begin", "goal", "answer", "steps", "rule", "repairs", "rules");
  private static final Pattern BULLET = Pattern.compile("\\s*[-*+•]\\s+(.*)");

  /// Matches `NAME: VALUE`. Markdown's emphasis may enclose the name, with or without the colon.
  private static final Pattern SETTING =
      Pattern.compile("([*_`]*)(?<name>\\p{L}+)(?:\\1\\s*:|:\\1)(?<value>.*)");

  /// A setting, with the `FILE:LINE` at which it stands.
  record Entry(String place, String name, String value) {
    UserError error(String problem) {
      return new UserError(about(problem));
    }

    /// Returns a message about this setting, which begins with its place.
    String about(String message) {
      return place + ": " + name + ": " + message;
    }

    /// Returns the result of some work on this setting, and adds the place to its error.
    <T> T attempt(Supplier<T> work) {
      try {
        return work.get();
      } catch (UserError | Situation.BadSituation e) {
        throw error(String.valueOf(e.getMessage()));
      }
    }
  }

  /// The list of settings below a heading.
  ///
  /// @param end the index of the first line after the list
  record Settings(List<Entry> entries, int end) {}

  /// Reads the list of settings that begins at the index `from` of `lines`.
  static Settings settings(String file, String[] lines, int from) {
    var entries = new ArrayList<Entry>();
    int i = from;
    for (; i < lines.length; i++) {
      boolean followsText = i > from && !lines[i - 1].isBlank();
      var place = file + ":" + (i + 1);
      var bullet = BULLET.matcher(lines[i]);
      if (bullet.matches()) {
        var setting = SETTING.matcher(bullet.group(1));
        var name = setting.matches() ? setting.group("name").toLowerCase(Locale.ROOT) : "";
        if (!NAMES.contains(name)) {
          if (!followsText && !entries.isEmpty() && Suggestions.to(name, NAMES).isEmpty()) {
            break; // a list in the task's text
          }
          throw new UserError(place + ": " + unknown(name, bullet.group(1)));
        }
        var entry = new Entry(place, name, setting.group("value").strip());
        if (!name.equals("begin") && entries.stream().anyMatch(it -> it.name().equals(name))) {
          throw entry.error("given twice in this section; keep one");
        }
        entries.add(entry);
      } else if (followsText && lines[i].matches("\\s+[^\\s>].*")) {
        // An indented line continues the value of the last setting.
        var last = entries.removeLast();
        entries.add(
            new Entry(last.place(), last.name(), (last.value() + " " + lines[i].strip()).strip()));
      } else if (!lines[i].isBlank()) {
        break;
      }
    }
    return new Settings(entries, i);
  }

  private static String unknown(String name, String item) {
    return (name.isEmpty() ? "expected NAME: VALUE, not " + Excerpt.of(item) : "no setting " + name)
        + Suggestions.suggestionOr(name, NAMES, "; the settings are " + String.join(", ", NAMES));
  }

  Optional<Entry> entry(String name) {
    return entries.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  /// Returns a setting without backticks and typographic characters. An absent setting is empty,
  /// and has the place of the heading.
  Entry get(String name) {
    return entry(name)
        .map(it -> new Entry(it.place(), name, plain(it.value())))
        .orElse(new Entry(place, name, ""));
  }

  /// Returns the values of a setting that is a list separated by semicolons.
  List<Entry> list(String name) {
    return entries.stream()
        .filter(it -> it.name().equals(name))
        .flatMap(it ->
            Arrays.stream(plain(it.value()).split(";"))
                .filter(part -> !part.isBlank())
                .map(part -> new Entry(it.place(), name, part.strip())))
        .toList();
  }

  private static String plain(String value) {
    return value
        .replace("`", "")
        .replaceAll("[“”„]", "\"")
        .replaceAll("[‘’]", "'")
        .replace('–', '-')
        .strip();
  }

  /// Checks the task by search, and returns it in the page's form.
  ///
  /// @param isPrediction whether the task asks if the goal is reachable, so that it need not be
  Task checked(TaskSolver solver, boolean isPrediction) {
    var answer = get("answer");
    var steps = get("steps");
    var claimed = answer.value().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    if (entry("answer").isPresent() && !(isPrediction && claimed.matches("yes|no"))) {
      throw answer.error(isPrediction ? "expected yes or no" : "belongs only in ## Predict");
    }
    if (isPrediction && claimed.isEmpty() && steps.value().isEmpty()) {
      throw new UserError(place + ": no answer; add - answer: yes or - answer: no");
    }
    var begin = solver.begin(this);
    var path = solver.shortestPath(this, begin);
    int length = path.map(List::size).orElse(Task.NEVER);
    var fact =
        path.map(it ->
                "a shortest way to the goal has %s: %s"
                    .formatted(Text.count(length, "step"), String.join("; ", it)))
            .orElse("no order of steps reaches the goal");
    if (length == 0) {
      throw get("goal")
          .error("it holds before the first step; change the goal or the starting point");
    }
    if (path.isEmpty() && !isPrediction) {
      throw get("goal")
          .error(fact + "; check its values, set and begin, or ask for it in ## Predict");
    }
    var wrongAnswer = path.isEmpty() ? "yes" : "no";
    if (claimed.equals(wrongAnswer)) {
      throw answer.error("%s is wrong: %s".formatted(claimed, fact));
    }
    var expectedSteps = path.isEmpty() ? "never" : String.valueOf(length);
    if (entry("steps").isPresent() && !steps.value().equalsIgnoreCase(expectedSteps)) {
      throw steps.error("expected %s, because %s".formatted(expectedSteps, fact));
    }
    var rule = entry("rule").stream().flatMap(it -> MarkdownTree.blocks(it.value()).stream());
    var sentence =
        MarkdownTree.ofNodes(rule.flatMap(it -> MarkdownTree.children(it).stream()).toList());
    return new Task(solver.setup(), sentence, begin, get("goal").value(), length, text, done);
  }
}
