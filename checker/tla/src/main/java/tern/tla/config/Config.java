package tern.tla.config;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.support.Excerpt;
import tern.support.ReadOnly;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.trace.ValueReader;

/// The contents of a TLC configuration (`.cfg`): the behaviours to explore, the values of the
/// constants, and the properties to check.
///
/// The file itself can hold numbers, strings, booleans and sets of them. Other values are written
/// as operators of a module; see [#definitions]. Features that TLC supports but Tern's explorer
/// does not (constraints, symmetry, views) are errors. An `ALIAS` is ignored, since it only changes
/// how TLC prints a state.
///
/// @param constants the constants, in the order of the file
/// @param deadlocks whether a state without a successor is an error; in TLC it is, unless the file
///   has `CHECK_DEADLOCK FALSE`
public record Config(
    Behaviours behaviours,
    SequencedMap<String, Value> constants,
    List<String> invariants,
    List<String> properties,
    boolean deadlocks) {

  /// The prefix for the names of generated TLA+ operators. Such an operator supplies a constant's
  /// value if a `.cfg` file cannot express that value.
  private static final String OPERATOR_PREFIX = "Tern";

  /// The beginning of a record as TLC prints it: `[name |->`.
  private static final Pattern RECORD_START = Pattern.compile("\\[\\s*\\w+\\s*\\|->");

  /// The part of a configuration that says which behaviours TLC explores: either `SPECIFICATION`,
  /// or `INIT` and `NEXT`.
  public sealed interface Behaviours {
    /// A `SPECIFICATION` entry, which defines the behaviours to explore by one temporal formula.
    record Specification(String formula) implements Behaviours {}

    /// A pair of `INIT` and `NEXT` entries, which define the behaviours to explore by an initial
    /// predicate and a next-state relation.
    record InitNext(String init, String next) implements Behaviours {}
  }

  public Config {
    constants = ReadOnly.sequenced(new LinkedHashMap<>(constants));
    invariants = List.copyOf(invariants);
    properties = List.copyOf(properties);
  }

  /// Parses a configuration.
  ///
  /// @throws UserError if the text is invalid; the message begins with `file:line:`
  public static Config parse(String file, String text) {
    IntFunction<String> place = line -> line == ConfigFile.WHOLE_FILE ? file : file + ":" + line;
    return ConfigSubset.of(new ConfigFile(place, text), operator -> null);
  }

  /// Returns the value of a constant.
  ///
  /// @throws UserError if the configuration has no such constant
  public Value constant(String name) {
    Value value = constants.get(name);
    if (value == null) {
      String valid = "; valid names: " + String.join(", ", constants.keySet());
      String hint = Suggestions.suggestionOr(name, constants.keySet(), valid);
      throw new UserError("no constant " + Excerpt.of(name) + hint);
    }
    return value;
  }

  /// Returns a copy with a new value for a constant. The value must have the same type as the old
  /// one.
  public Config with(String name, Value value) {
    Value old = constant(name);
    if (!canReplace(old, value)) {
      throw new UserError(
          "%s must be %s, such as %s, not %s: %s"
              .formatted(name, type(old), shown(old), type(value), shown(value)));
    }
    return replaced(name, value);
  }

  private Config replaced(String name, Value value) {
    SequencedMap<String, Value> changed = new LinkedHashMap<>(constants);
    changed.put(name, value);
    return new Config(behaviours, changed, invariants, properties, deadlocks);
  }

  /// Returns a copy with the assignment `NAME=VALUE` applied. A string value needs no quotes. A
  /// record, written as TLC prints it, may replace a string, such as the name of a topology.
  public Config set(String assignment) {
    int equals = assignment.indexOf('=');
    String name = equals < 0 ? "" : assignment.substring(0, equals).strip();
    String text = assignment.substring(equals + 1).strip();
    if (name.isEmpty() || text.isEmpty()) {
      throw new UserError("expected NAME=VALUE, such as MaxPins=2, not " + Excerpt.of(assignment));
    }
    Value old = constant(name);
    boolean unquoted = (old instanceof Str || old instanceof Fn) && !text.startsWith("\"");
    if (unquoted && RECORD_START.matcher(text).lookingAt()) {
      try {
        return replaced(name, ValueReader.parse(text));
      } catch (ValueReader.BadText e) {
        throw new UserError(Excerpt.of(assignment) + ": " + e.getMessage(), e);
      }
    }
    return with(
        name, unquoted ? Value.of(text) : ConfigSubset.literal(Excerpt.of(assignment), text));
  }

  /// Returns a copy in which missing constants take their values from `defaults`. In the copy, the
  /// constants that are not in `defaults` come first, and the rest follow in the order of
  /// `defaults`.
  public Config withDefaults(SequencedMap<String, Value> defaults) {
    SequencedMap<String, Value> all = new LinkedHashMap<>(constants);
    all.keySet().removeAll(defaults.keySet());
    defaults.forEach((name, value) -> all.put(name, constants.getOrDefault(name, value)));
    return new Config(behaviours, all, invariants, properties, deadlocks);
  }

  /// Returns a copy that omits each constant whose value equals its entry in `defaults`.
  public Config withoutDefaults(Map<String, Value> defaults) {
    SequencedMap<String, Value> some = new LinkedHashMap<>(constants);
    some.entrySet().removeAll(defaults.entrySet());
    return new Config(behaviours, some, invariants, properties, deadlocks);
  }

  /// Returns a copy that checks these invariants and properties instead.
  public Config checking(List<String> otherInvariants, List<String> otherProperties) {
    return new Config(behaviours, constants, otherInvariants, otherProperties, deadlocks);
  }

  /// Returns a copy whose `SPECIFICATION`, or `INIT` and `NEXT`, is replaced by `others`, for
  /// example to add fairness.
  public Config over(Behaviours others) {
    return new Config(others, constants, invariants, properties, deadlocks);
  }

  /// Returns the configuration as the text of a `.cfg` file.
  public String text() {
    StringBuilder text = new StringBuilder();
    switch (behaviours) {
      case Behaviours.Specification(String formula) ->
          text.append("SPECIFICATION ").append(formula).append('\n');
      case Behaviours.InitNext(String init, String next) ->
          text.append("INIT ").append(init).append("\nNEXT ").append(next).append('\n');
    }
    if (!constants.isEmpty()) {
      text.append("CONSTANTS\n");
      constants.forEach((name, value) ->
          text.append("  ")
              .append(name)
              .append(isPlain(value) ? " = " + value : " <- " + OPERATOR_PREFIX + name)
              .append('\n'));
    }
    appendNames(text, "INVARIANTS", invariants);
    appendNames(text, "PROPERTIES", properties);
    if (!deadlocks) {
      text.append("CHECK_DEADLOCK FALSE\n");
    }
    return text.toString();
  }

  /// Returns TLA+ definitions for the constants whose values a `.cfg` file cannot express, or an
  /// empty string if there are no such constants. The definitions must be added to the root module.
  public String definitions() {
    return constants.entrySet().stream()
        .filter(constant -> !isPlain(constant.getValue()))
        .map(it -> OPERATOR_PREFIX + it.getKey() + " == " + it.getValue() + "\n")
        .collect(joining());
  }

  /// Whether a value can be written directly in a `.cfg` file.
  private static boolean isPlain(Value value) {
    return switch (value) {
      case Bool _ -> true;
      case Int _ -> true;
      case Str _ -> true;
      case SetOf set -> set.elements().stream().allMatch(Config::isPlain);
      case Tuple _ -> false;
      case Fn _ -> false;
    };
  }

  private static void appendNames(StringBuilder text, String keyword, List<String> names) {
    if (!names.isEmpty()) {
      text.append(keyword).append('\n');
      names.forEach(name -> text.append("  ").append(name).append('\n'));
    }
  }

  private static String shown(Value value) {
    return Excerpt.of(value.toString());
  }

  /// Whether a value has the type of the `old` one. An empty set has the type of any set.
  private static boolean canReplace(Value old, Value value) {
    if (old instanceof SetOf oldSet && value instanceof SetOf newSet) {
      return oldSet.size() == 0
          || newSet.size() == 0
          || canReplace(oldSet.elements().getFirst(), newSet.elements().getFirst());
    }
    boolean namesRecord = old instanceof Fn && value instanceof Str; // such as a topology
    return namesRecord || old.getClass().equals(value.getClass());
  }

  private static String type(Value value) {
    return switch (value) {
      case Bool _ -> "a boolean";
      case Int _ -> "a number";
      case Str _ -> "a string";
      case SetOf set when set.size() == 0 -> "a set";
      case SetOf set -> "a set containing " + type(set.elements().getFirst());
      case Tuple _ -> "a function";
      case Fn _ -> "a function";
    };
  }
}
