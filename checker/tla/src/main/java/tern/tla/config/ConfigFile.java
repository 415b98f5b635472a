package tern.tla.config;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import tern.checker.value.Value;
import tern.tla.UserError;
import tern.tla.config.ConfigToken.Kind;
import tern.tla.support.Suggestions;
import tern.tla.trace.ValueReader;

/// A TLC configuration, split into its entries. It may use all of TLC's language; [Config] admits
/// only a part.
public final class ConfigFile {
  /// The line number that stands for the whole file in a location.
  public static final int WHOLE_FILE = 0;

  public static final Set<String> INVARIANTS = Set.of("INVARIANT", "INVARIANTS");
  public static final Set<String> PROPERTIES = Set.of("PROPERTY", "PROPERTIES");
  public static final Set<String> CHECK_DEADLOCK = Set.of("CHECK_DEADLOCK");

  /// The keywords that state what TLC checks in the spec.
  public static final Set<String> CHECKS =
      Set.of("INVARIANT", "INVARIANTS", "PROPERTY", "PROPERTIES");

  /// The keywords that remove states or steps from the spec.
  public static final Set<String> CONSTRAINTS =
      Set.of("CONSTRAINT", "CONSTRAINTS", "ACTION_CONSTRAINT", "ACTION_CONSTRAINTS");

  /// The keywords that a comparison ignores. `VIEW` and `SYMMETRY` would make TLC skip states, and
  /// the others have no effect on the state graph.
  public static final Set<String> IGNORED =
      Set.of(
          "VIEW",
          "SYMMETRY",
          "ALIAS",
          "POSTCONDITION",
          "POSTCONDITIONS",
          "TYPE",
          "TYPE_CONSTRAINT",
          "_POSSIBLE",
          "_PERIODIC",
          "_RL_REWARD");

  private final IntFunction<String> placeOfLine;
  private final String text;
  private final List<ConfigToken> tokens;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Assignment> assignments = new ArrayList<>();

  /// The constants whose values come from [#with], and not from the file.
  private final Set<String> overridden = new HashSet<>();

  /// The index of the next token, while the constructor parses the file.
  private int position;

  /// A keyword with the tokens that follow it.
  public record Entry(ConfigToken keyword, List<ConfigToken> tokens) {
    @Override
    public String toString() {
      return keyword.text()
          + " "
          + String.join(" ", tokens.stream().map(ConfigToken::text).toList());
    }
  }

  /// An assignment `name = value`, or a substitution `name <- value`.
  ///
  /// @param sign the token after the name. It is usually `=` or `<-`, but is `(` in `f(1) = 2`, and
  ///   `!` in `I!c = 2`
  public record Assignment(ConfigToken name, ConfigToken sign, List<ConfigToken> value) {
    public boolean isSubstitution() {
      return sign.is("<-");
    }

    /// Whether the value has a negative number, a sequence or an interval, none of which TLC can
    /// read in a configuration.
    public boolean needsOperator() {
      return sign.is("=")
          && value.stream()
              .anyMatch(it -> it.is("<<") || it.is("..") || it.text().matches("-\\d+"));
    }

    /// Returns the names in the value.
    public Stream<String> names() {
      return value.stream()
          .filter(it -> it.isName() && !it.is("TRUE") && !it.is("FALSE"))
          .map(ConfigToken::text);
    }
  }

  /// Reads a configuration, or throws a [UserError].
  ///
  /// @param place maps a line number to the location that begins an error message; it also receives
  ///   [#WHOLE_FILE]
  public ConfigFile(IntFunction<String> place, String text) {
    this.placeOfLine = place;
    this.text = text;
    this.tokens = new ConfigLexer(place, text).tokens();
    while (peek().kind() != Kind.END) {
      var keyword = take();
      int start = position;
      parseEntry(keyword);
      entries.add(new Entry(keyword, tokens.subList(start, position)));
    }
  }

  public List<Entry> entries() {
    return entries;
  }

  public List<Entry> entries(Set<String> keywords) {
    return entries.stream().filter(entry -> keywords.contains(entry.keyword().text())).toList();
  }

  /// Returns the tokens that follow any of these keywords.
  public List<ConfigToken> after(String... keywords) {
    return entries(Set.of(keywords)).stream().flatMap(entry -> entry.tokens().stream()).toList();
  }

  /// Returns the names that follow any of these keywords.
  public List<String> names(Set<String> keywords) {
    return after(keywords.toArray(String[]::new)).stream().map(ConfigToken::text).toList();
  }

  /// Whether a name occurs in any entry.
  public boolean mentions(String name) {
    return tokens.stream().anyMatch(token -> token.is(name));
  }

  public List<Assignment> assignments() {
    return assignments;
  }

  /// Whether the file has `CHECK_DEADLOCK TRUE`. TLC's default is not enough, because most bounded
  /// protocols have a last state.
  public boolean checksDeadlock() {
    return names(CHECK_DEADLOCK).contains("TRUE");
  }

  /// Returns a copy for TLC, without the entries that have one of these keywords. The other entries
  /// keep their lines and columns. All else becomes spaces, because TLC silently ignores the rest
  /// of a file after a character that it does not know, such as a non-breaking space.
  public ConfigFile without(Set<String> keywords) {
    var rest = new StringBuilder();
    text.chars().forEach(c -> rest.append(c == '\n' || c == '\r' ? (char) c : ' '));
    entries.stream()
        .filter(entry -> !keywords.contains(entry.keyword().text()))
        .flatMap(entry -> Stream.concat(Stream.of(entry.keyword()), entry.tokens().stream()))
        .forEach(it -> rest.replace(it.start(), it.start() + it.text().length(), it.text()));
    return new ConfigFile(placeOfLine, rest.toString());
  }

  /// Returns a copy in which the constant `name` has another value. Each entry keeps its line.
  public ConfigFile with(String name, String value) {
    for (var it : assignments) {
      if (it.name().is(name) && (it.sign().is("=") || it.isSubstitution())) {
        var changed =
            replacing(it, "= " + value, line -> place(line) + " with " + name + "=" + value);
        changed.overridden.addAll(overridden);
        changed.overridden.add(name);
        return changed;
      }
    }
    var names = assignments.stream().map(it -> it.name().text()).toList();
    throw new UserError(
        place(WHOLE_FILE) + " sets no constant " + name + Suggestions.suggestion(name, names));
  }

  /// Returns a copy in which an operator takes the place of an assignment's value.
  public ConfigFile substituting(Assignment assignment, String operator) {
    return replacing(assignment, "<- " + operator, placeOfLine);
  }

  private ConfigFile replacing(Assignment it, String signAndValue, IntFunction<String> place) {
    int start = it.sign().start();
    int end = it.value().getLast().start() + it.value().getLast().text().length();
    var breaks = text.substring(start, end).replaceAll("[^\r\n]", "");
    return new ConfigFile(
        place, text.substring(0, start) + signAndValue + " " + breaks + text.substring(end));
  }

  /// Returns a copy with a further entry.
  public ConfigFile plus(String entry) {
    return new ConfigFile(placeOfLine, text + "\n" + entry + "\n");
  }

  /// Returns a sentence for each value of the file because of which plain TLC would refuse it.
  public List<String> refusedByTlc() {
    return assignments.stream()
        .filter(it -> it.needsOperator() && !overridden.contains(it.name().text()))
        .map(it ->
            "%s: TLC itself cannot read the value of %s in a .cfg file; for TLC, %s"
                .formatted(place(it.name().line()), it.name().text(), remedy(it.name())))
        .toList();
  }

  private static String remedy(ConfigToken constant) {
    return "define an operator with that value, and write %s <- Operator"
        .formatted(constant.shown());
  }

  public String text() {
    return text;
  }

  /// Returns the location of a line, or of the [#WHOLE_FILE].
  public String place(int line) {
    return placeOfLine.apply(line);
  }

  /// Parses the tokens of a value. A model value becomes the string of its name.
  ///
  /// @throws ValueReader.BadText if they are not a value
  public static Value value(List<ConfigToken> tokens) {
    var text = String.join(" ", tokens.stream().map(ConfigToken::text).toList());
    return ValueReader.parse(text);
  }

  /// Consumes the tokens that follow a keyword, and collects any assignments among them.
  private void parseEntry(ConfigToken keyword) {
    if (!keyword.isKeyword()) {
      throw error(
          keyword,
          "expected a keyword such as CONSTANTS, not "
              + keyword.shown()
              + Keywords.hint(keyword.text()));
    }
    switch (keyword.text()) {
      case "SPECIFICATION", "INIT", "NEXT", "ALIAS", "SYMMETRY", "VIEW" -> {
        var name = take();
        if (!name.isName()) {
          throw error(name, "expected a name after " + keyword.text() + ", not " + name.shown());
        }
      }
      case "CHECK_DEADLOCK" -> {
        var truth = take();
        if (!truth.is("TRUE") && !truth.is("FALSE")) {
          throw error(truth, "expected TRUE or FALSE, not " + truth.shown());
        }
      }
      case "CONSTANT", "CONSTANTS" -> {
        while (peek().isName() || peek().kind() == Kind.OPERATOR) {
          assignments.add(parseAssignment());
        }
      }
      default -> {
        while (peek().isName()) {
          position++;
        }
      }
    }
  }

  private Assignment parseAssignment() {
    var name = take();
    var sign = peek();
    while (peek().is("!")) { // a name in an instance, as in I!c
      position++;
      take();
    }
    skipBrackets("(", ")"); // the arguments in f(1) = 2
    var found = take();
    if (!found.is("=") && !found.is("<-")) {
      throw name.isName() || assignments.isEmpty()
          ? missingSign(name, found)
          : unreadable(assignments.getLast().name());
    }
    int start = position;
    skipBrackets("[", "]"); // the module in which the name is replaced
    if (tokens.subList(start, position).stream().anyMatch(it -> it.kind() == Kind.OPERATOR)) {
      throw unreadable(name); // a record or a function
    }
    parseValue();
    return new Assignment(name, sign, tokens.subList(start, position));
  }

  private void parseValue() {
    if (skipBrackets("{", "}")) {
      return;
    }
    var value = take();
    if (value.is("<<")) {
      parseElements();
    } else if (value.kind() == Kind.SIGN || value.kind() == Kind.END) {
      throw error(value, "expected a value, not " + value.shown());
    } else if (peek().is("..") && tokens.get(position + 1).kind() != Kind.SIGN) {
      position++;
      parseValue();
    }
  }

  /// Consumes the elements of a sequence, and its closing bracket.
  private void parseElements() {
    var after = peek().is(">>") ? take() : null;
    while (after == null || after.is(",")) {
      parseValue();
      after = take();
    }
    if (!after.is(">>")) {
      throw error(after, "expected , or >>, not " + after.shown());
    }
  }

  private UserError unreadable(ConfigToken constant) {
    return error(
        constant, "cannot read the value of %s: %s".formatted(constant.shown(), remedy(constant)));
  }

  /// Skips a pair of brackets with their contents, and returns whether there was one.
  private boolean skipBrackets(String open, String close) {
    var first = peek();
    if (!first.is(open)) {
      return false;
    }
    int depth = 0;
    do {
      var token = take();
      if (token.kind() == Kind.END) {
        throw error(first, "expected " + close + ", not " + token.shown());
      } else if (token.is(open)) {
        depth++;
      } else if (token.is(close)) {
        depth--;
      }
    } while (depth > 0);
    return true;
  }

  private ConfigToken peek() {
    return tokens.get(position);
  }

  /// Consumes the next token. The end of the file is never consumed.
  private ConfigToken take() {
    var token = peek();
    if (token.kind() != Kind.END) {
      position++;
    }
    return token;
  }

  UserError missingSign(ConfigToken name, ConfigToken found) {
    return error(
        found,
        "expected = after " + name.shown() + ", not " + found.shown() + Keywords.hint(name.text()));
  }

  public UserError error(ConfigToken at, String message) {
    return new UserError(place(at.line()) + ": " + message);
  }
}
