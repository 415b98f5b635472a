package tern.tla.config;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.ReadOnly;
import tern.tla.UserError;

/// What a TLC configuration says: which behaviours, the values of the constants, what to check.
///
/// Constants are numbers, strings, booleans and sets of them; others are operators of a module,
/// which [#definitions] has. What else TLC would read and the explorer could not follow
/// (constraints, symmetry, a view) is an error. An `ALIAS` is passed over: it only changes how TLC
/// prints a state.
///
/// @param constants in the order of the file
/// @param deadlocks whether a state without a successor is an error; TLC takes it for one unless
///   `CHECK_DEADLOCK FALSE`
public record Config(
    Behaviours behaviours,
    SequencedMap<String, Value> constants,
    List<String> invariants,
    List<String> properties,
    boolean deadlocks) {

  /// What the names of operators begin with that stand for constants.
  private static final String OPERATOR = "Tern";

  /// How a configuration names the behaviours of the spec.
  public sealed interface Behaviours {
    /// `SPECIFICATION formula`.
    record Specification(String formula) implements Behaviours {}

    /// `INIT init` and `NEXT next`.
    record InitNext(String init, String next) implements Behaviours {}
  }

  public Config {
    constants = ReadOnly.sequenced(new LinkedHashMap<>(constants));
    invariants = List.copyOf(invariants);
    properties = List.copyOf(properties);
  }

  /// Reads a configuration; a [UserError] says `file:line:` what is wrong.
  public static Config parse(String file, String text) {
    return parser(file, text).parse();
  }

  static ConfigParser parser(String file, String text) {
    return new ConfigParser(line -> file + (line == 0 ? "" : ":" + line), text);
  }

  /// The value of a constant that the configuration has.
  public Value constant(String name) {
    Value value = constants.get(name);
    if (value == null) {
      String near = Nearest.suggestion(name, constants.keySet());
      throw new UserError(
          "no constant "
              + Excerpt.of(name)
              + (near.isEmpty()
                  ? "; valid names: " + String.join(", ", constants.keySet())
                  : near));
    }
    return value;
  }

  /// Another value for a constant, of the same type.
  public Config with(String name, Value value) {
    Value old = constant(name);
    if (!sameType(old, value)) {
      throw new UserError(
          "%s must be %s, such as %s, not %s: %s"
              .formatted(name, type(old), shown(old), type(value), shown(value)));
    }
    SequencedMap<String, Value> changed = new LinkedHashMap<>(constants);
    changed.put(name, value);
    return new Config(behaviours, changed, invariants, properties, deadlocks);
  }

  /// Another value for a constant, as `NAME=VALUE`; a lone word is taken for a string.
  public Config set(String assignment) {
    int equals = assignment.indexOf('=');
    String name = assignment.substring(0, Math.max(equals, 0)).strip();
    String text = assignment.substring(equals + 1).strip();
    if (name.isEmpty() || text.isEmpty()) {
      throw new UserError("expected NAME=VALUE, such as MaxPins=2, not " + Excerpt.of(assignment));
    }
    Value old = constant(name);
    boolean word = (old instanceof Str || old instanceof Fn) && !text.startsWith("\"");
    return with(
        name,
        word ? Value.of(text) : new ConfigParser(_ -> Excerpt.of(assignment), text).parseValue());
  }

  /// The same with the constants of `defaults` that it leaves out. They have their order, after
  /// those that have no default.
  public Config withDefaults(SequencedMap<String, Value> defaults) {
    SequencedMap<String, Value> all = new LinkedHashMap<>(constants);
    all.keySet().removeAll(defaults.keySet());
    defaults.forEach((name, value) -> all.put(name, constants.getOrDefault(name, value)));
    return new Config(behaviours, all, invariants, properties, deadlocks);
  }

  /// The same without the constants that have the value in `defaults`.
  public Config withoutDefaults(Map<String, Value> defaults) {
    SequencedMap<String, Value> some = new LinkedHashMap<>(constants);
    some.entrySet().removeAll(defaults.entrySet());
    return new Config(behaviours, some, invariants, properties, deadlocks);
  }

  /// The same model with other things to check.
  public Config checking(List<String> otherInvariants, List<String> otherProperties) {
    return new Config(behaviours, constants, otherInvariants, otherProperties, deadlocks);
  }

  /// The same model over other behaviours, such as those of a fair specification.
  public Config over(Behaviours others) {
    return new Config(others, constants, invariants, properties, deadlocks);
  }

  /// The configuration as TLC reads it.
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
              .append(isPlain(value) ? " = " + value : " <- " + OPERATOR + name)
              .append('\n'));
    }
    list(text, "INVARIANTS", invariants);
    list(text, "PROPERTIES", properties);
    if (!deadlocks) {
      text.append("CHECK_DEADLOCK FALSE\n");
    }
    return text.toString();
  }

  /// The operators that the configuration names for constants, as TLA+ for the root module; nothing
  /// if it has all values itself.
  public String definitions() {
    return constants.entrySet().stream()
        .filter(constant -> !isPlain(constant.getValue()))
        .map(constant -> OPERATOR + constant.getKey() + " == " + constant.getValue() + "\n")
        .collect(joining());
  }

  /// Whether a configuration can hold it.
  private static boolean isPlain(Value value) {
    return switch (value) {
      case Bool _, Int _, Str _ -> true;
      case SetOf set -> set.elements().stream().allMatch(Config::isPlain);
      case Tuple _, Fn _ -> false;
    };
  }

  private static void list(StringBuilder text, String keyword, List<String> names) {
    if (!names.isEmpty()) {
      text.append(keyword).append('\n');
      names.forEach(name -> text.append("  ").append(name).append('\n'));
    }
  }

  private static String shown(Value value) {
    return Excerpt.of(value.toString());
  }

  private static boolean sameType(Value a, Value b) {
    if (a instanceof SetOf x && b instanceof SetOf y) {
      return x.size() == 0
          || y.size() == 0
          || sameType(x.elements().getFirst(), y.elements().getFirst());
    }
    boolean named = a instanceof Fn && b instanceof Str; // a topology, and the name of one
    return named || a.getClass().equals(b.getClass());
  }

  private static String type(Value value) {
    return switch (value) {
      case Bool _ -> "a boolean";
      case Int _ -> "a number";
      case Str _ -> "a string";
      case SetOf set when set.size() == 0 -> "a set";
      case SetOf set -> "a set containing " + type(set.elements().getFirst());
      case Tuple _, Fn _ -> "a function";
    };
  }
}
