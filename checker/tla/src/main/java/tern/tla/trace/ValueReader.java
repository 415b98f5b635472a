package tern.tla.trace;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Value;

/// Parses values as TLC prints them, on any number of lines: `<<1, "a">>`, `{TRUE}`, `1..3`, `[a
/// |-> 1]`, `(1 :> 2 @@ 3 :> 4)`.
///
/// ```text
/// value  = factor { "@@" factor }           every factor a function if there are several
/// factor = term [ ":>" term | ".." term ]
/// term   = integer | string | TRUE | FALSE | name | "SUBSET" value
///        | "<<" [ list ] ">>" | "{" [ list ] "}" | "(" value ")"
///        | "[" name "|->" value { "," name "|->" value } "]"
/// ```
///
/// A name is a model value, and is read as a string with the same text. A string may contain one
/// line break from a terminal, which is dropped. The limits are 200 levels of nesting, 10,000
/// characters in a string or name, and a million elements in all intervals and power sets together.
/// Any other set that TLC prints as an expression, such as `S \X T`, is an error.
public final class ValueReader {
  private static final int MAX_DEPTH = 200;
  private static final int MAX_TOKEN = 10_000;
  private static final int MAX_QUOTED_DIGITS = 40;
  private static final int MAX_EXPANDED = 1_000_000;
  private static final List<String> SET_OPERATORS = List.of("\\X", "\\cup", "\\cap", "\\ ");
  private static final String UNEXPANDED_SET_MESSAGE =
      "expected the elements of a set, found an expression";

  /// Thrown for a syntax error, with the index of the offending character.
  public static final class BadText extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final int position;

    BadText(int position, String message) {
      super(message);
      this.position = position;
    }

    public int position() {
      return position;
    }
  }

  private final String text;

  /// The index of the first character that has not been consumed.
  private int cursor;

  private int depth;

  /// The number of elements that intervals and power sets have been expanded to so far.
  private long expanded;

  public ValueReader(String text, int position) {
    this.text = text;
    this.cursor = position;
  }

  /// Moves to another index of the text.
  public void moveTo(int position) {
    this.cursor = position;
    depth = 0;
  }

  /// Parses the whole of `text` as a single value.
  public static Value parse(String text) {
    ValueReader reader = new ValueReader(text, 0);
    Value value = reader.read();
    if (!reader.atEnd()) {
      throw reader.unexpected("nothing more");
    }
    return value;
  }

  /// Returns the index of the next character that is not whitespace.
  public int position() {
    int next = cursor;
    while (next < text.length() && Character.isWhitespace(text.charAt(next))) {
      next++;
    }
    return next;
  }

  /// Moves to the [#position], and returns it.
  private int skipWhitespace() {
    cursor = position();
    return cursor;
  }

  boolean atEnd() {
    return position() == text.length();
  }

  /// Reads one value.
  public Value read() {
    if (++depth > MAX_DEPTH) {
      throw new BadText(cursor, "the value is nested too deeply");
    }
    int start = skipWhitespace();
    Value value = factor();
    if (looksAt("@@")) {
      Map<Value, Value> union = new TreeMap<>(mappings(value, start));
      while (accept("@@")) {
        int next = skipWhitespace();
        mappings(factor(), next).forEach(union::putIfAbsent);
      }
      value = Value.function(union);
    }
    if (looksAt("\\") && SET_OPERATORS.stream().anyMatch(this::looksAt)) {
      throw new BadText(cursor, UNEXPANDED_SET_MESSAGE);
    }
    depth--;
    return value;
  }

  private static Map<Value, Value> mappings(Value value, int position) {
    if (!Fields.isFunction(value)) {
      throw new BadText(position, "expected a function, found " + Fields.brief(value));
    }
    return Fields.mappings(value);
  }

  private Value factor() {
    int start = skipWhitespace();
    Value left = term();
    if (accept(":>")) {
      return Value.function(Map.of(left, term()));
    }
    if (accept("..")) {
      int next = skipWhitespace();
      return interval(number(left, start), number(term(), next), start);
    }
    return left;
  }

  private static int number(Value value, int position) {
    if (value instanceof Int integer) {
      return integer.number();
    }
    throw new BadText(position, "expected an integer, found " + Fields.brief(value));
  }

  private Value interval(int from, int to, int position) {
    expanded += Math.max(0, (long) to - from);
    if (expanded > MAX_EXPANDED) {
      throw new BadText(position, "the intervals contain more than a million numbers");
    }
    List<Value> elements = new ArrayList<>();
    for (long i = from; i <= to; i++) {
      elements.add(Value.of((int) i));
    }
    return Value.set(elements);
  }

  private Value powerSet(Value base, int position) {
    if (!(base instanceof SetOf set)) {
      throw new BadText(position, "expected a set, found " + Fields.brief(base));
    }
    int size = set.elements().size();
    // A subset has half the elements on average. The exponent is capped to avoid an overflow.
    expanded += size * (1L << Math.min(size, 31)) / 2;
    if (expanded > MAX_EXPANDED) {
      throw new BadText(position, "the power sets contain more than a million elements");
    }
    List<Value> subsets = new ArrayList<>();
    for (long bits = 0; bits < 1 << size; bits++) { // each bit chooses the element at its index
      var chosen = BitSet.valueOf(new long[] {bits}).stream();
      subsets.add(Value.set(chosen.mapToObj(set.elements()::get).toList()));
    }
    return Value.set(subsets);
  }

  private Value term() {
    if (accept("<<")) {
      return Value.tuple(list(">>"));
    }
    if (accept("{")) {
      return Value.set(list("}"));
    }
    if (accept("[")) {
      return record();
    }
    if (accept("(")) {
      Value value = read();
      expect(")");
      return value;
    }
    if (atEnd()) {
      throw unexpected("a value");
    }
    char c = text.charAt(skipWhitespace());
    if (c == '"') {
      return string();
    }
    if (c == '-' || (Character.isDigit(c) && !digitsBeginName())) {
      return integer();
    }
    String name = name();
    return switch (name) {
      case "" -> throw unexpected("a value");
      case "TRUE" -> Value.of(true);
      case "FALSE" -> Value.of(false);
      case "SUBSET" -> powerSet(read(), cursor);
      default -> {
        if (name.equals("UNION") || (name.equals("Seq") && looksAt("("))) {
          throw new BadText(cursor, UNEXPANDED_SET_MESSAGE);
        }
        yield Value.of(name);
      }
    };
  }

  /// Whether the digits at the current cursor begin a name, such as `1st`.
  private boolean digitsBeginName() {
    int end = cursor;
    while (end < text.length()
        && (Character.isDigit(text.charAt(end)) || text.charAt(end) == '_')) {
      end++;
    }
    return end < text.length() && Character.isLetter(text.charAt(end));
  }

  /// Reads values that are separated by commas, and then the token `end`.
  public List<Value> list(String end) {
    List<Value> values = new ArrayList<>();
    if (!accept(end)) {
      do {
        values.add(read());
      } while (accept(","));
      expect(end);
    }
    return values;
  }

  private Value record() {
    Map<String, Value> fields = new TreeMap<>();
    do {
      int start = skipWhitespace();
      String name = name();
      if (name.isEmpty()) {
        throw unexpected("a field name");
      }
      expect("|->");
      if (fields.put(name, read()) != null) {
        throw new BadText(start, "the field " + name + " occurs twice");
      }
    } while (accept(","));
    expect("]");
    return Value.record(fields);
  }

  private Value integer() {
    int start = cursor++;
    while (cursor < text.length() && Character.isDigit(text.charAt(cursor))) {
      cursor++;
    }
    String digits = text.substring(start, Math.min(cursor, start + MAX_QUOTED_DIGITS));
    try {
      return Value.of(Integer.parseInt(digits));
    } catch (NumberFormatException ignored) {
      String rest = cursor > start + MAX_QUOTED_DIGITS ? "..." : "";
      throw new BadText(start, "not a 32-bit integer: " + digits + rest);
    }
  }

  private Value string() {
    StringBuilder string = new StringBuilder();
    int start = cursor++;
    boolean hasLineBreak = false;
    while (cursor < text.length() && cursor - start <= MAX_TOKEN) {
      char c = text.charAt(cursor++);
      if (c == '"') {
        return Value.of(string.toString());
      }
      if (c == '\\' && cursor < text.length()) {
        string.append(unescaped(text.charAt(cursor++)));
      } else if (c != '\n') {
        string.append(c);
      } else if (hasLineBreak) {
        break;
      } else {
        hasLineBreak = true;
      }
    }
    throw new BadText(
        start,
        cursor - start > MAX_TOKEN
            ? "a string is longer than " + MAX_TOKEN + " characters"
            : "the string that begins here does not end");
  }

  private static char unescaped(char escaped) {
    return switch (escaped) {
      case 'n' -> '\n';
      case 't' -> '\t';
      case 'r' -> '\r';
      case 'f' -> '\f';
      default -> escaped;
    };
  }

  /// Reads a name, or returns an empty string if none follows.
  private String name() {
    int start = skipWhitespace();
    while (cursor < text.length()
        && (Character.isLetterOrDigit(text.charAt(cursor)) || text.charAt(cursor) == '_')) {
      cursor++;
    }
    if (cursor - start > MAX_TOKEN) {
      throw new BadText(start, "a name is longer than " + MAX_TOKEN + " characters");
    }
    return text.substring(start, cursor);
  }

  /// Skips whitespace, and returns whether `token` follows.
  private boolean looksAt(String token) {
    return text.startsWith(token, skipWhitespace());
  }

  boolean accept(String token) {
    if (looksAt(token)) {
      cursor += token.length();
      return true;
    }
    return false;
  }

  void expect(String token) {
    if (!accept(token)) {
      throw unexpected(token);
    }
  }

  private BadText unexpected(String expected) {
    skipWhitespace();
    String found = atEnd() ? "the end of the file" : "'" + text.charAt(cursor) + "'";
    return new BadText(cursor, "expected " + expected + ", found " + found);
  }
}
