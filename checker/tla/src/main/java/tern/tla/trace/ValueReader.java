package tern.tla.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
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
  private static final String UNEXPANDED = "expected the elements of a set, found an expression";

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
  private int position;
  private int depth;

  /// The number of elements that intervals and power sets have been expanded to so far.
  private long expanded;

  public ValueReader(String text, int position) {
    this.text = text;
    this.position = position;
  }

  /// Moves to another index of the text.
  public void moveTo(int position) {
    this.position = position;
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

  /// Skips whitespace, and returns the index of the next character.
  public int position() {
    while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
      position++;
    }
    return position;
  }

  boolean atEnd() {
    return position() == text.length();
  }

  public Value read() {
    if (++depth > MAX_DEPTH) {
      throw new BadText(position, "the value is nested too deeply");
    }
    int start = position();
    Value value = factor();
    if (looksAt("@@")) {
      Map<Value, Value> union = new TreeMap<>(mappings(value, start));
      while (accept("@@")) {
        int next = position();
        mappings(factor(), next).forEach(union::putIfAbsent);
      }
      value = Value.function(union);
    }
    if (looksAt("\\") && SET_OPERATORS.stream().anyMatch(this::looksAt)) {
      throw new BadText(position, UNEXPANDED);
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
    int start = position();
    Value left = term();
    if (accept(":>")) {
      return Value.function(Map.of(left, term()));
    }
    if (accept("..")) {
      int next = position();
      return interval(number(left, start), number(term(), next), start);
    }
    return left;
  }

  private static int number(Value value, int position) {
    if (value instanceof Int number) {
      return number.number();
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
    for (int bits = 0; bits < 1 << size; bits++) {
      int chosen = bits;
      var places = IntStream.range(0, size).filter(i -> (chosen >> i & 1) == 1);
      subsets.add(Value.set(places.mapToObj(set.elements()::get).toList()));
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
    char c = text.charAt(position);
    if (c == '"') {
      return string();
    }
    if (c == '-' || (Character.isDigit(c) && !isName())) {
      return integer();
    }
    String name = name();
    return switch (name) {
      case "" -> throw unexpected("a value");
      case "TRUE" -> Value.of(true);
      case "FALSE" -> Value.of(false);
      case "SUBSET" -> powerSet(read(), position);
      default -> {
        if (name.equals("UNION") || (name.equals("Seq") && looksAt("("))) {
          throw new BadText(position, UNEXPANDED);
        }
        yield Value.of(name);
      }
    };
  }

  /// Whether the digits at the current position begin a name, such as `1st`.
  private boolean isName() {
    int end = position;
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
      int start = position();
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
    int start = position++;
    while (position < text.length() && Character.isDigit(text.charAt(position))) {
      position++;
    }
    String digits = text.substring(start, Math.min(position, start + MAX_QUOTED_DIGITS));
    try {
      return Value.of(Integer.parseInt(digits));
    } catch (NumberFormatException ignored) {
      String rest = position > start + MAX_QUOTED_DIGITS ? "..." : "";
      throw new BadText(start, "not a 32-bit integer: " + digits + rest);
    }
  }

  private Value string() {
    StringBuilder string = new StringBuilder();
    int start = position++;
    boolean hasLineBreak = false;
    while (position < text.length() && position - start <= MAX_TOKEN) {
      char c = text.charAt(position++);
      if (c == '"') {
        return Value.of(string.toString());
      }
      if (c == '\\' && position < text.length()) {
        string.append(unescaped(text.charAt(position++)));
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
        position - start > MAX_TOKEN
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
    int start = position();
    while (position < text.length()
        && (Character.isLetterOrDigit(text.charAt(position)) || text.charAt(position) == '_')) {
      position++;
    }
    if (position - start > MAX_TOKEN) {
      throw new BadText(start, "a name is longer than " + MAX_TOKEN + " characters");
    }
    return text.substring(start, position);
  }

  private boolean looksAt(String token) {
    return text.startsWith(token, position());
  }

  boolean accept(String token) {
    if (looksAt(token)) {
      position += token.length();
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
    String found = atEnd() ? "the end of the file" : "'" + text.charAt(position) + "'";
    return new BadText(position, "expected " + expected + ", found " + found);
  }
}
