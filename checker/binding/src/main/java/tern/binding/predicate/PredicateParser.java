package tern.binding.predicate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.binding.BooleanParser;
import tern.binding.predicate.Relations.Relation;
import tern.binding.predicate.Relations.Strings;
import tern.checker.value.Value;
import tern.engine.text.OneLine;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.trace.ValueReader;
import tern.tla.translate.ByName;

/// Parses a predicate on the states of a user's class. Values are written in TLA+ syntax.
///
/// ```text
/// atom = term (= | # | < | > | <= | >= | \in | \notin) term | term | PROPERTY (fails | holds)
/// term = VARIABLE { "[" term "]" | "." FIELD } | value
/// ```
///
/// An atom is false if it asks a map for a key that is absent.
public final class PredicateParser extends BooleanParser<StateVariables> {
  private static final Pattern NAME = Pattern.compile("[\\p{L}_]\\w*");

  /// Matches a number that [ValueReader] cannot read: a decimal, or an integer that may exceed 32
  /// bits.
  private static final Pattern NON_TLA_NUMBER =
      Pattern.compile("-?\\d+(?<fraction>\\.\\d+(E-?\\d{1,9})?)|-?\\d{10,}");

  private static final Set<String> BOOLEANS = Set.of("TRUE", "FALSE");

  private final String text;
  private final ValueReader values;
  private final Set<String> variableNames;
  private final Set<String> properties;
  private final Set<String> namedProperties = new LinkedHashSet<>();

  /// For each look-up in a map that has been evaluated, by its text: whether it ever found its key.
  private final Map<String, Boolean> lookUps = new ConcurrentSkipListMap<>();

  private int position;

  /// A parsed predicate.
  ///
  /// @param properties the properties that it names
  /// @param lookUps for each look-up in a map so far, by its text: whether it has ever found its
  ///   key
  public record Parsed(
      Predicate<StateVariables> test, Set<String> properties, Map<String, Boolean> lookUps) {}

  /// A parsed term.
  ///
  /// @param strings `BY_TEXT` if the term is a value that has been written with a string
  private record Operand(StateVariables.Term term, Strings strings) {}

  /// A key or field of a term, with the range of the term's text up to and including this key.
  private record Key(Operand operand, int start, int end) {}

  private PredicateParser(String text, Set<String> variableNames, Set<String> properties) {
    this.text = text;
    this.values = new ValueReader(text, 0);
    this.variableNames = variableNames;
    this.properties = properties;
  }

  /// Parses a predicate; throws a [UserError] if it is malformed.
  ///
  /// @param variableNames the names of the state's variables
  /// @param properties the names of the protocol's properties
  public static Parsed parse(String text, Set<String> variableNames, Set<String> properties) {
    var parser = new PredicateParser(text, variableNames, properties);
    var predicate = parser.disjunction(/* depth= */ 0);
    if (parser.skipWhitespace() < text.length()) {
      throw parser.expected("'and', 'or' or the end");
    }
    return new Parsed(predicate, parser.namedProperties, parser.lookUps);
  }

  @Override
  protected Predicate<StateVariables> atom(int depth) {
    return acceptProperty().orElseGet(() -> comparison(depth));
  }

  /// Reads `PROPERTY fails` or `PROPERTY holds`, if that follows. A property may share its name
  /// with a variable, so the name alone does not decide.
  private Optional<Predicate<StateVariables>> acceptProperty() {
    int start = skipWhitespace();
    var name = acceptName().filter(properties::contains).orElse(null);
    if (name != null) {
      boolean holds = acceptWord("holds");
      if (holds || acceptWord("fails")) {
        namedProperties.add(name);
        return Optional.of(variables -> variables.holds(name) == holds);
      }
      if (!variableNames.contains(name)) {
        throw expected("'fails' or 'holds'");
      }
    }
    position = start;
    return Optional.empty();
  }

  private Predicate<StateVariables> comparison(int depth) {
    var left = term(/* isSet= */ false, depth);
    for (var relation : Relation.values()) {
      if (relation.symbols.stream().anyMatch(this::accept)) {
        var right =
            term(/* isSet= */ relation == Relation.IN || relation == Relation.NOT_IN, depth);
        var strings = left.strings() == Strings.BY_TEXT ? Strings.BY_TEXT : right.strings();
        return variables -> {
          var first = left.term().of(variables);
          var second = right.term().of(variables);
          return first.isPresent()
              && second.isPresent()
              && new Relations(variables, strings).test(relation, first.get(), second.get());
        };
      }
    }
    return variables -> left.term().of(variables).filter(Relations::truth).isPresent();
  }

  /// Reads a term.
  ///
  /// @param isSet whether the term must be a set
  private Operand term(boolean isSet, int depth) {
    int start = skipWhitespace();
    var name = acceptName().orElse(null);
    if (name == null || BOOLEANS.contains(name)) {
      position = start;
      var value = Optional.of(value());
      boolean quoted = text.substring(start, position).contains("\"");
      return new Operand(_ -> value, quoted ? Strings.BY_TEXT : Strings.BY_VALUE);
    }
    requireVariable(name);
    var keys = new ArrayList<Key>();
    for (var key = acceptKey(depth); key.isPresent(); key = acceptKey(depth)) {
      keys.add(new Key(key.get(), start, position));
    }
    if (keys.isEmpty() && isSet) {
      return new Operand(variables -> Optional.of(variables.asSet(name)), Strings.BY_VALUE);
    }
    StateVariables.Term term =
        variables -> {
          var part = variables.variable(name);
          for (var key : keys) {
            part = at(part, key, variables);
          }
          return Optional.ofNullable(part);
        };
    return new Operand(term, Strings.BY_VALUE);
  }

  /// Reads `[term]` or `.FIELD`, if that follows.
  private Optional<Operand> acceptKey(int depth) {
    if (accept("[")) {
      var key = term(/* isSet= */ false, deeper(depth));
      expect("]");
      return Optional.of(key);
    }
    if (accept(".")) {
      var field = Optional.of(Value.of(acceptName().orElseThrow(() -> expected("a field"))));
      return Optional.of(new Operand(_ -> field, Strings.BY_TEXT));
    }
    return Optional.empty();
  }

  /// Returns `whole[key]`. Null stands for a value that is missing because a map lacks a key.
  private @Nullable Value at(@Nullable Value whole, Key key, StateVariables variables) {
    var argument = key.operand().term().of(variables).orElse(null);
    if (whole == null || argument == null) {
      return null;
    }
    var relations = new Relations(variables, key.operand().strings());
    boolean isAbsent = relations.lacks(whole, argument);
    if (variables.isMap(whole)) {
      lookUps.merge(text.substring(key.start(), key.end()).strip(), !isAbsent, Boolean::logicalOr);
    }
    return isAbsent ? null : relations.at(whole, argument);
  }

  private void requireVariable(String name) {
    if (variableNames.isEmpty()) {
      throw new UserError(
          "no variable %s: the state is not a record, so a predicate can only be PROPERTY holds or PROPERTY fails"
              .formatted(OneLine.name(name)));
    }
    // The name of an actor, such as client1, is that of its group with a number.
    var group = name.replaceFirst("\\d+$", "");
    if (!variableNames.contains(name) && variableNames.contains(group)) {
      throw new UserError(
          "no variable %1$s; write %2$s.%1$s for the state of that actor, or \"%1$s\" for its address"
              .formatted(OneLine.name(name), group));
    }
    if (!variableNames.contains(name)) {
      throw new UserError(
          "no variable %s%s (for a string, write \"%s\")"
              .formatted(
                  OneLine.name(name),
                  Suggestions.hint(name, variableNames, "the state record has"),
                  name));
    }
  }

  private Value value() {
    if (skipWhitespace() == text.length()) {
      throw expected("a value");
    }
    var number = NON_TLA_NUMBER.matcher(text).region(position, text.length());
    if (number.lookingAt()) {
      position = number.end();
      return ByName.total()
          .value(
              number.group("fraction") == null
                  ? new BigInteger(number.group())
                  : new BigDecimal(number.group()));
    }
    try {
      values.moveTo(position);
      var value = values.read();
      position = values.position();
      return value;
    } catch (ValueReader.BadText e) {
      position = e.position();
      throw new UserError(withPosition(String.valueOf(e.getMessage())), e);
    }
  }

  /// Skips any whitespace, and returns the new position.
  private int skipWhitespace() {
    while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
      position++;
    }
    return position;
  }

  /// Reads a name, if one follows.
  private Optional<String> acceptName() {
    var name = NAME.matcher(text).region(skipWhitespace(), text.length());
    if (!name.lookingAt()) {
      return Optional.empty();
    }
    position = name.end();
    return Optional.of(name.group());
  }

  @Override
  protected boolean acceptOperator(String word, String symbol) {
    return accept(symbol) || acceptWord(word);
  }

  @Override
  protected boolean accept(String token) {
    if (text.startsWith(token, skipWhitespace())) {
      position += token.length();
      return true;
    }
    return false;
  }

  private boolean acceptWord(String word) {
    int start = skipWhitespace();
    if (acceptName().equals(Optional.of(word))) {
      return true;
    }
    position = start;
    return false;
  }

  @Override
  protected void expect(String token) {
    if (!accept(token)) {
      throw expected(token);
    }
  }

  private UserError expected(String what) {
    var rest = OneLine.name(text.substring(skipWhitespace()));
    var found = rest.isEmpty() ? "the end" : rest;
    return error("expected " + what + ", found " + found);
  }

  @Override
  protected UserError error(String problem) {
    return new UserError(withPosition(problem));
  }

  private String withPosition(String problem) {
    return "in the predicate, character %s: %s".formatted(position + 1, problem);
  }
}
