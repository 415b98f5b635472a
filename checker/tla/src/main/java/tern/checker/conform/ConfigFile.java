package tern.checker.conform;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The TLC configuration of a user's spec, split into its entries. Unlike the parser for Ceph's
/// models, this class rejects nothing: TLC reports the errors.
final class ConfigFile {
  /// The keywords that state what TLC checks in the spec.
  static final Set<String> CHECKS = Set.of("INVARIANT", "INVARIANTS", "PROPERTY", "PROPERTIES");

  /// The keywords that remove states or steps from the spec.
  static final Set<String> CONSTRAINTS =
      Set.of("CONSTRAINT", "CONSTRAINTS", "ACTION_CONSTRAINT", "ACTION_CONSTRAINTS");

  /// The keywords that a comparison ignores. `VIEW` and `SYMMETRY` would make TLC skip states, and
  /// the others have no effect on the state graph.
  static final Set<String> IGNORED =
      Set.of("VIEW", "SYMMETRY", "ALIAS", "POSTCONDITION", "TYPE", "TYPE_CONSTRAINT");

  private static final Pattern KEYWORD =
      Pattern.compile(
          "\\b(?:SPECIFICATION|INIT|NEXT|CONSTANTS?|CHECK_DEADLOCK|%s|%s|%s)\\b"
              .formatted(
                  String.join("|", CHECKS),
                  String.join("|", CONSTRAINTS),
                  String.join("|", IGNORED)));
  private static final Pattern WORD = Pattern.compile("\\w++");
  private static final Pattern ASSIGNMENT =
      Pattern.compile("\\b(\\w++)\\s*+(?:\\([^()]*+\\)\\s*+)?(=|<-)");

  private final Path path;
  private final String text;
  private final String code;
  private final List<Entry> entries = new ArrayList<>();

  /// A keyword with the names that follow it. It lies between the offsets `start` and `end`.
  record Entry(String keyword, List<String> names, int start, int end) {
    @Override
    public String toString() {
      return keyword + " " + String.join(" ", names);
    }
  }

  /// An assignment `name = value`, or a substitution `name <- value`, at the offset `start`.
  record Assignment(String name, boolean substitution, String value, int start) {}

  ConfigFile(Path path, String text) {
    this.path = path;
    this.text = text;
    this.code = TlaText.code(text);
    var keywords = KEYWORD.matcher(code).results().toList();
    for (int i = 0; i < keywords.size(); i++) {
      var keyword = keywords.get(i);
      int end = i + 1 < keywords.size() ? keywords.get(i + 1).start() : code.length();
      var names = WORD.matcher(code).region(keyword.end(), end).results().map(MatchResult::group);
      entries.add(new Entry(keyword.group(), names.toList(), keyword.start(), end));
    }
  }

  /// Returns the path of the configuration that belongs to a module, whether or not it exists.
  static Path beside(Path module) {
    return module.resolveSibling(
        String.valueOf(module.getFileName()).replaceFirst("\\.tla$", "") + ".cfg");
  }

  List<Entry> entries(Set<String> keywords) {
    return entries.stream().filter(entry -> keywords.contains(entry.keyword())).toList();
  }

  /// Returns the names that follow any of these keywords.
  List<String> names(Set<String> keywords) {
    return entries(keywords).stream().flatMap(entry -> entry.names().stream()).toList();
  }

  /// Whether a name occurs in any entry.
  boolean mentions(String name) {
    return entries.stream().anyMatch(entry -> entry.names().contains(name));
  }

  List<Assignment> assignments() {
    var assignments = new ArrayList<Assignment>();
    for (var entry : entries(Set.of("CONSTANT", "CONSTANTS"))) {
      var found = ASSIGNMENT.matcher(code).region(entry.start(), entry.end()).results().toList();
      for (int i = 0; i < found.size(); i++) {
        var it = found.get(i);
        int end = i + 1 < found.size() ? found.get(i + 1).start() : entry.end();
        var value = text.substring(it.end(), end);
        assignments.add(new Assignment(it.group(1), it.group(2).equals("<-"), value, it.start()));
      }
    }
    return assignments;
  }

  /// Whether the file has `CHECK_DEADLOCK TRUE`. TLC's default is not enough, because most bounded
  /// protocols have a last state.
  boolean checksDeadlock() {
    return names(Set.of("CHECK_DEADLOCK")).contains("TRUE");
  }

  /// Returns a copy without the entries that have one of these keywords. The other entries stay on
  /// their lines.
  ConfigFile without(Set<String> keywords) {
    var rest = new StringBuilder(text);
    entries(keywords).forEach(entry -> TlaText.blank(rest, entry.start(), entry.end()));
    return new ConfigFile(path, rest.toString());
  }

  Path path() {
    return path;
  }

  String text() {
    return text;
  }

  /// Returns the `FILE:LINE` of an offset.
  String place(int offset) {
    long breaks = text.chars().limit(offset).filter(character -> character == '\n').count();
    return path.getFileName() + ":" + (1 + breaks);
  }
}
