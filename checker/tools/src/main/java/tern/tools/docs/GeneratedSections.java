package tern.tools.docs;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tern.support.UserError;

/// A text with generated parts, each between `<!-- generated: NAME -->` and `<!-- end -->`.
///
/// @param name the name of the text in error messages
public record GeneratedSections(String name, String text) {
  private static final Pattern PART =
      Pattern.compile(
          "(?ms)^(<!-- generated: (?<name>[\\w-]+) -->)\n(?<content>.*?)^<!-- end -->$");

  /// Returns the text with each generated section replaced by the entry of the same name in
  /// `contents`. Throws a [UserError] unless the sections and the entries have exactly the same
  /// names.
  public String with(Map<String, String> contents) {
    var names = new TreeSet<String>();
    var text =
        PART.matcher(this.text)
            .replaceAll(part -> {
              var content = contents.get(part.group("name"));
              if (content == null || !names.add(part.group("name"))) {
                throw new UserError(
                    "%s: the generated part %s is unknown or occurs twice; remove its markers"
                        .formatted(name, part.group("name")));
              }
              return Matcher.quoteReplacement(part.group(1) + "\n" + content + "<!-- end -->");
            });
    if (!names.equals(contents.keySet())) {
      var missing = new TreeSet<>(contents.keySet());
      missing.removeAll(names);
      throw new UserError(
          "%s: the markers <!-- generated: NAME --> and <!-- end --> are missing for %s; add them"
              .formatted(name, String.join(", ", missing)));
    }
    return text;
  }

  /// Returns the names of the generated sections that differ from their entry in `contents`. A
  /// section without an entry, or an entry without a section, also counts as different.
  public List<String> stale(Map<String, String> contents) {
    var present = new HashMap<String, String>();
    PART.matcher(text)
        .results()
        .forEach(part -> present.put(part.group("name"), part.group("content")));
    var names = new TreeSet<>(present.keySet());
    names.addAll(contents.keySet());
    return names.stream()
        .filter(name -> !Objects.equals(present.get(name), contents.get(name)))
        .toList();
  }
}
