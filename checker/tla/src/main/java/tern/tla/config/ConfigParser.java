package tern.tla.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.UserError;
import tern.tla.config.Config.Behaviours;
import tern.tla.config.ConfigToken.Kind;

/// Parses the subset of TLC's configuration language that Tern's models need.
public final class ConfigParser {
  /// The maximum nesting of sets. No real constant comes close, and the limit prevents a stack
  /// overflow.
  private static final int MAX_DEPTH = 100;

  private final IntFunction<String> place;
  private final Function<ConfigToken, @Nullable Value> operators;
  private final List<ConfigToken> tokens;
  private int position;

  private final SequencedMap<String, Value> constants = new LinkedHashMap<>();
  private final SequencedMap<String, Integer> lines = new LinkedHashMap<>();
  private final Map<String, ConfigToken> single = new LinkedHashMap<>();
  private final List<ConfigToken> invariants = new ArrayList<>();
  private final List<ConfigToken> properties = new ArrayList<>();

  /// Creates a parser that rejects substitutions (`<-`).
  ///
  /// @param place maps a line number to the location that begins an error message; line 0 stands
  ///   for the whole file
  public ConfigParser(IntFunction<String> place, String text) {
    this(place, text, unused -> null);
  }

  /// Creates a parser that accepts substitutions, `Constant <- Operator`, and gives the constant
  /// the operator's value.
  ///
  /// @param operators maps an operator's name to its value, or to null if there is no such operator
  public ConfigParser(
      IntFunction<String> place, String text, Function<ConfigToken, @Nullable Value> operators) {
    this.place = place;
    this.operators = operators;
    this.tokens = new ConfigLexer(place, text).tokens();
  }

  public Config parse() {
    while (peek().kind() != Kind.END) {
      section(take());
    }
    var deadlocks = single.get("CHECK_DEADLOCK");
    return new Config(
        behaviours(),
        constants,
        invariants.stream().map(ConfigToken::text).toList(),
        properties.stream().map(ConfigToken::text).toList(),
        deadlocks == null || deadlocks.is("TRUE"));
  }

  /// Returns the line number of each constant. Valid after [#parse].
  public Map<String, Integer> lines() {
    return lines;
  }

  /// Returns the keywords that may occur only once, such as `SPECIFICATION`, `INIT` and `NEXT`,
  /// each mapped to the token that follows it. Valid after [#parse].
  public Map<String, ConfigToken> single() {
    return single;
  }

  /// Returns the names of the invariants, with their line numbers. Valid after [#parse].
  public List<ConfigToken> invariants() {
    return invariants;
  }

  /// Returns the names of the properties, with their line numbers. Valid after [#parse].
  public List<ConfigToken> properties() {
    return properties;
  }

  /// Parses the whole text as a single value.
  public Value parseValue() {
    Value value = value(0);
    if (peek().kind() != Kind.END) {
      throw error(peek(), "expected nothing after the value, not " + peek().shown());
    }
    return value;
  }

  private void section(ConfigToken keyword) {
    switch (keyword.text()) {
      case "SPECIFICATION", "INIT", "NEXT", "ALIAS" -> once(keyword, name(keyword.text()));
      case "CONSTANT", "CONSTANTS" -> constants();
      case "INVARIANT", "INVARIANTS" -> names(invariants);
      case "PROPERTY", "PROPERTIES" -> names(properties);
      case "CHECK_DEADLOCK" -> once(keyword, truth());
      default -> {
        String refusal = Keywords.refusal(keyword.text());
        throw error(
            keyword,
            refusal == null
                ? "expected a keyword such as CONSTANTS, not "
                    + keyword.shown()
                    + Keywords.hint(keyword.text())
                : refusal);
      }
    }
  }

  private Behaviours behaviours() {
    ConfigToken formula = single.get("SPECIFICATION");
    ConfigToken first = single.get("INIT");
    ConfigToken step = single.get("NEXT");
    if (formula != null && first == null && step == null) {
      return new Behaviours.Specification(formula.text());
    }
    if (formula == null && first != null && step != null) {
      return new Behaviours.InitNext(first.text(), step.text());
    }
    throw new UserError(place.apply(0) + ": expected either SPECIFICATION, or INIT and NEXT");
  }

  private void once(ConfigToken keyword, ConfigToken value) {
    if (single.putIfAbsent(keyword.text(), value) != null) {
      throw error(keyword, keyword.text() + " occurs twice");
    }
  }

  private ConfigToken name(String after) {
    ConfigToken token = take();
    if (!token.isName()) {
      throw error(token, "expected a name after " + after + ", not " + token.shown());
    }
    return token;
  }

  private void names(List<ConfigToken> names) {
    while (peek().isName()) {
      names.add(take());
    }
  }

  private void constants() {
    while (peek().isName()) {
      ConfigToken name = take();
      ConfigToken sign = take();
      if (!sign.is("=") && !sign.is("<-")) {
        throw error(
            sign,
            "expected = after "
                + name.shown()
                + ", not "
                + sign.shown()
                + Keywords.hint(name.text()));
      }
      Value value = sign.is("=") ? assigned(name) : substituted(name);
      if (constants.putIfAbsent(name.text(), value) != null) {
        throw error(name, name.shown() + " occurs twice");
      }
      lines.put(name.text(), name.line());
    }
  }

  private Value assigned(ConfigToken name) {
    ConfigToken first = peek();
    if (first.kind() == Kind.WORD && first.is(name.text())) {
      throw error(
          first, name.shown() + " is a model value, which Tern does not support: remove the line");
    }
    return value(0);
  }

  private Value substituted(ConfigToken name) {
    ConfigToken operator = take();
    Value value = operator.isName() ? operators.apply(operator) : null;
    if (value == null) {
      throw error(
          operator, "cannot substitute an operator for " + name.shown() + ": write = and a value");
    }
    return value;
  }

  private Value value(int depth) {
    ConfigToken token = take();
    return switch (token.kind()) {
      case STRING -> Value.of(token.text());
      case NUMBER -> number(token);
      case WORD -> word(token);
      case SIGN, END -> {
        if (token.is("{") && depth == MAX_DEPTH) {
          throw error(token, "sets are nested more than " + MAX_DEPTH + " deep");
        }
        if (token.is("{")) {
          yield set(depth + 1);
        }
        throw error(token, "expected a value, not " + token.shown());
      }
    };
  }

  private Value number(ConfigToken token) {
    try {
      return Value.of(Integer.parseInt(token.text()));
    } catch (NumberFormatException ignored) {
      throw error(token, "not a 32-bit integer: " + token.shown());
    }
  }

  private Value word(ConfigToken token) {
    return switch (token.text()) {
      case "TRUE" -> Value.of(true);
      case "FALSE" -> Value.of(false);
      default ->
          throw error(
              token,
              "expected a number, a string, TRUE, FALSE or a set of them, not "
                  + token.shown()
                  + (token.isName() ? "; put a string in quotes" : ""));
    };
  }

  private Value set(int depth) {
    List<Value> elements = new ArrayList<>();
    while (!peek().is("}")) {
      elements.add(value(depth));
      if (!peek().is(",") && !peek().is("}")) {
        throw error(peek(), "expected , or } in a set, not " + peek().shown());
      }
      if (peek().is(",")) {
        take();
      }
    }
    take();
    return Value.set(elements);
  }

  private ConfigToken truth() {
    ConfigToken token = take();
    if (!token.is("TRUE") && !token.is("FALSE")) {
      throw error(token, "expected TRUE or FALSE, not " + token.shown());
    }
    return token;
  }

  private ConfigToken peek() {
    return tokens.get(position);
  }

  private ConfigToken take() {
    ConfigToken token = peek();
    if (token.kind() != Kind.END) {
      position++;
    }
    return token;
  }

  private UserError error(ConfigToken at, String message) {
    return new UserError(place.apply(at.line()) + ": " + message);
  }
}
