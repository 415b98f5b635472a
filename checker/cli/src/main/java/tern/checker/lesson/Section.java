package tern.checker.lesson;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.tla.UserError;
import tern.tla.config.Excerpt;
import tern.tla.config.Nearest;

/// A task as a lesson file states it, before a search has checked it.
///
/// @param place the `FILE:LINE` of the section's heading
/// @param text the task, as [Prose]
/// @param done the conclusion, as [Prose]
record Section(String place, List<Entry> entries, List<Object> text, List<Object> done) {
  private static final List<String> NAMES =
      List.of("model", "set", "begin", "goal", "answer", "steps", "rule", "repairs", "rules");
  private static final Pattern BULLET = Pattern.compile("\\s*[-*+•]\\s+(.*)");
  private static final Pattern SETTING = Pattern.compile("([*_`]*)(\\p{L}+)(?:\\1\\s*:|:\\1)(.*)");

  /// A setting, with the `FILE:LINE` at which it stands.
  record Entry(String place, String name, String value) {
    UserError error(String problem) {
      return new UserError(place + ": " + name + ": " + problem);
    }
  }

  /// Reads the list of settings that begins at the index `from` of `lines`, and blanks its lines.
  /// The values are not Markdown, so this precedes the parsing of the text.
  static List<Entry> settings(String file, String[] lines, int from) {
    var entries = new ArrayList<Entry>();
    boolean adjacent = false;
    for (int i = from; i < lines.length; adjacent = !lines[i].isBlank(), lines[i++] = "") {
      var place = file + ":" + (i + 1);
      var bullet = BULLET.matcher(lines[i]);
      if (bullet.matches()) {
        var setting = SETTING.matcher(bullet.group(1));
        var name = setting.matches() ? setting.group(2).toLowerCase(Locale.ROOT) : "";
        if (!NAMES.contains(name)) {
          if (!adjacent && !entries.isEmpty() && Nearest.to(name, NAMES).isEmpty()) {
            break; // a list in the task's text
          }
          throw new UserError(place + ": " + unknown(name, bullet.group(1)));
        }
        var entry = new Entry(place, name, setting.group(3).strip());
        if (!name.equals("begin") && entries.stream().anyMatch(it -> it.name().equals(name))) {
          throw entry.error("given twice in this section; keep one");
        }
        entries.add(entry);
      } else if (adjacent && lines[i].matches("\\s+[^\\s>].*")) {
        var last = entries.removeLast();
        entries.add(
            new Entry(last.place(), last.name(), (last.value() + " " + lines[i].strip()).strip()));
      } else if (!lines[i].isBlank()) {
        break;
      }
    }
    return entries;
  }

  private static String unknown(String name, String item) {
    var near = Nearest.suggestion(name, NAMES);
    return (name.isEmpty() ? "expected NAME: VALUE, not " + Excerpt.of(item) : "no setting " + name)
        + (near.isEmpty() ? "; the settings are " + String.join(", ", NAMES) : near);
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

  /// Returns the task for the page.
  Task task(String model, String set, List<String> begin, int steps) {
    var rule = entry("rule").stream().flatMap(it -> Prose.blocks(it.value()).stream());
    return new Task(
        model,
        set,
        get("repairs").value(),
        get("rules").value(),
        Prose.of(rule.flatMap(it -> Prose.children(it).stream()).toList()),
        begin,
        get("goal").value(),
        steps,
        text,
        done);
  }
}
