package tern.tla.config;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.value.Value;
import tern.engine.text.Warning;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.config.ConfigToken.Kind;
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

  private static final String NO_DEADLOCK = "NoDeadlock";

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

    /// Whether the value has a minus sign, a sequence, an interval or an escape in a string, none
    /// of which TLC can read in a configuration.
    public boolean needsOperator() {
      return sign.is("=")
          && value.stream()
              .anyMatch(it -> it.is("<<") || it.is("..") || it.isNegative() || it.hasEscape());
    }

    /// Whether this is an assignment with `=` that TLC itself can read.
    public boolean isLiteral() {
      return !isSubstitution() && !needsOperator();
    }

    /// Whether the name gets a value for all arguments, and in all modules.
    boolean isWhole() {
      return (sign.is("=") || isSubstitution()) && !value.getFirst().is("[");
    }

    /// Returns the distinct names in the value, apart from the fields of records.
    public List<String> names() {
      return namesWhere(index -> true);
    }

    /// Returns the [#names] that are negated, or are bounds of an interval.
    public List<String> namesOfNumbers() {
      return namesWhere(i ->
          value.get(i).isNegative() || textAt(i - 1).equals("..") || textAt(i + 1).equals(".."));
    }

    private List<String> namesWhere(IntPredicate atIndex) {
      return IntStream.range(0, value.size())
          .filter(i -> isNameAt(i) && atIndex.test(i))
          .mapToObj(i -> value.get(i).unsigned())
          .distinct()
          .toList();
    }

    /// Returns the value on one line, with a replacement for each of its [#names].
    public String valueText(UnaryOperator<String> replacement) {
      var text = new StringJoiner(" ");
      for (int i = 0; i < value.size(); i++) {
        var token = value.get(i);
        var minus = token.isNegative() ? "-" : "";
        text.add(isNameAt(i) ? minus + replacement.apply(token.unsigned()) : token.text());
      }
      return text.toString();
    }

    private boolean isNameAt(int index) {
      var token = value.get(index);
      var next = textAt(index + 1);
      boolean isField = textAt(index - 1).equals(".") || next.startsWith("|->") || next.equals(":");
      boolean isWord = token.isName() || (token.isNegative() && !token.text().matches("-\\d+"));
      return isWord && !isField && !token.is("TRUE") && !token.is("FALSE");
    }

    private String textAt(int index) {
      return index >= 0 && index < value.size() ? value.get(index).text() : "";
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

  /// Whether the file has `CHECK_DEADLOCK FALSE`.
  public boolean allowsDeadlock() {
    return names(CHECK_DEADLOCK).contains("FALSE");
  }

  /// Returns a doubt for each `POSTCONDITION` and `_POSSIBLE`, which only TLC's own search could
  /// decide.
  public List<Warning> postconditions() {
    return Stream.concat(
            doubts("POSTCONDITION", names(Set.of("POSTCONDITION", "POSTCONDITIONS"))),
            doubts("_POSSIBLE", names(Set.of("_POSSIBLE"))))
        .toList();
  }

  private static Stream<Warning> doubts(String keyword, List<String> names) {
    return names.stream()
        .map(it ->
            Warning.doubtAbout(
                List.of(it),
                "Tern cannot check the %s %s; remove it, or run TLC itself"
                    .formatted(keyword, it)));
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
        .forEach(it -> rest.replace(it.start(), it.end(), it.text()));
    return new ConfigFile(placeOfLine, rest.toString());
  }

  /// Returns the names of all that the file asks: its invariants, properties and postconditions,
  /// and `NoDeadlock` if it [checks that][#checksDeadlock].
  public List<String> checks() {
    var names = new ArrayList<>(names(CHECKS));
    postconditions().forEach(it -> names.addAll(it.names()));
    if (checksDeadlock()) {
      names.add(NO_DEADLOCK);
    }
    return names;
  }

  /// Returns a copy that does not check some invariants and properties, or `NoDeadlock`.
  public ConfigFile withoutChecks(Predicate<String> isLeftOut) {
    var rest = new StringBuilder(text);
    after(CHECKS.toArray(String[]::new)).stream()
        .filter(it -> isLeftOut.test(it.text()))
        .forEach(it -> rest.replace(it.start(), it.end(), " ".repeat(it.end() - it.start())));
    var all = new ConfigFile(placeOfLine, rest.toString());
    var copy = isLeftOut.test(NO_DEADLOCK) ? all.without(CHECK_DEADLOCK) : all;
    copy.overridden.addAll(overridden);
    return copy;
  }

  /// Returns a copy without the assignments that [do not count][AssignedConstants#overruled].
  public ConfigFile withoutOverruled() {
    return withoutAssignments(new AssignedConstants(this).overruled());
  }

  /// Returns a copy with spaces in place of some assignments.
  private ConfigFile withoutAssignments(List<Assignment> some) {
    var rest = new StringBuilder(text);
    for (var it : some) {
      int start = it.name().start();
      int end = it.value().getLast().end();
      rest.replace(start, end, text.substring(start, end).replaceAll("[^\r\n]", " "));
    }
    return new ConfigFile(placeOfLine, rest.toString());
  }

  /// Returns a copy in which the constant `name` has only the given value. Each entry keeps its
  /// line.
  public ConfigFile with(String name, String value) {
    var overruled = new AssignedConstants(this).overruled();
    var rest = withoutAssignments(overruled.stream().filter(it -> it.name().is(name)).toList());
    for (var it : rest.assignments) {
      if (it.name().is(name) && (it.sign().is("=") || it.isSubstitution())) {
        var changed =
            rest.replacing(it, "= " + value, line -> place(line) + " with " + name + "=" + value);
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
    int end = it.value().getLast().end();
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
    return new AssignedConstants(this)
        .effective().stream()
            .filter(it -> it.needsOperator() && !overridden.contains(it.name().text()))
            .map(it ->
                "%s: TLC itself cannot read the value of %s in a .cfg file; for TLC, %s"
                    .formatted(place(it.name().line()), it.name().text(), remedy(it.name())))
            .toList();
  }

  static String remedy(ConfigToken constant) {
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
    parseValue(name);
    if (peek().isNegative() || peek().is("=")) { // as in N-1, or after a missing value
      throw unreadable(name);
    }
    return new Assignment(name, sign, tokens.subList(start, position));
  }

  private void parseValue(ConfigToken constant) {
    if (skipBrackets("{", "}")) {
      return;
    }
    var value = take();
    if (value.is("<<")) {
      parseElements(constant);
    } else if (value.kind() == Kind.SIGN || value.kind() == Kind.END) {
      throw error(value, "expected a value, not " + value.shown());
    } else if (peek().is("..") && tokens.get(position + 1).kind() != Kind.SIGN) {
      position++;
      parseValue(constant);
    }
  }

  /// Consumes the elements of a sequence, and its closing bracket.
  private void parseElements(ConfigToken constant) {
    var after = peek().is(">>") ? take() : null;
    while (after == null || after.is(",")) {
      parseValue(constant);
      after = take();
    }
    if (!after.is(">>")) {
      throw new UserError(unreadable(constant, ", since , or >> must precede " + after.shown()));
    }
  }

  private UserError unreadable(ConfigToken constant) {
    return new UserError(unreadable(constant, /* reason= */ ""));
  }

  /// Returns the error message for a value that neither TLC nor Tern can read.
  ///
  /// @param reason a clause that follows the constant's name, or an empty string
  public String unreadable(ConfigToken constant, String reason) {
    return "%s: cannot read the value of %s%s: %s"
        .formatted(place(constant.line()), constant.shown(), reason, remedy(constant));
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
