package tern.ceph.model.invariants;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;

/// Writes random TLA+ state predicates. Each follows a path through a sample state, so that it is
/// likely to be true in some states and false in others.
final class RandomInvariants {
  /// The variables, repeated by the amount of structure that each has.
  private static final List<String> VARIABLES =
      List.of("mds", "mds", "mds", "mds", "net", "maps", "monitor", "clients", "calls", "budget");

  /// Actions that end soon. Under `ENABLED`, TLC takes minutes for some of the others.
  private static final List<String> ACTIONS =
      List.of(
          "JournalSafe(r)",
          "AuthPin(r, \"/a\")",
          "PublishStopping(r)",
          "(net[r][p] # <<>> /\\ net' = [net EXCEPT ![r][p] = Tail(@)] /\\ UNCHANGED <<mds, maps>>)",
          "(mds' = [mds EXCEPT ![r].lastTid = @ + 1] /\\ mds'[r].lastTid > mds[p].lastTid + 1)");

  private final SplittableRandom random;
  private final List<Value> states;
  private int boundNames;

  RandomInvariants(SplittableRandom random, List<Value> states) {
    this.random = random;
    this.states = states;
  }

  String next() {
    return switch (random.nextInt(10)) {
      case 0 -> "(\\E r, p \\in Ranks : ENABLED %s)".formatted(pick(ACTIONS));
      case 1, 2 ->
          "(%s %s %s)".formatted(ofVariable(), pick(List.of("/\\", "\\/", "=>", "#")), next());
      case 3, 4 -> ofAllRanks();
      default -> ofVariable();
    };
  }

  private <T> T pick(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }

  private Value sample(String variable) {
    return ((Fn) pick(states)).field(variable);
  }

  /// Returns the index of a random value, and prefers one that is not the same in every state.
  private int pickVarying(Fn function, Value other) {
    for (int tries = 0; tries < 10; tries++) {
      int index = random.nextInt(function.size());
      var value = function.values().get(index);
      if (!(other instanceof Fn it)
          || it.get(function.keys().get(index)).filter(value::equals).isEmpty()) {
        return index;
      }
    }
    return random.nextInt(function.size());
  }

  private String ofVariable() {
    var variable = pick(VARIABLES);
    return "(" + about(variable, sample(variable), sample(variable)) + ")";
  }

  /// Returns a predicate on the expression `it`, which has the values `value` and `other` in two
  /// states.
  private String about(String it, Value value, Value other) {
    boolean descends = random.nextInt(6) != 0;
    return switch (value) {
      case Fn function when descends -> aboutOneKey(it, function, other);
      case Tuple tuple when descends && tuple.size() > 0 ->
          quantified(it, pick(tuple.elements()), other);
      case Fn _, Tuple _ -> aboutWhole(it, value);
      case SetOf set ->
          pick(List.of(it + " \\subseteq " + set, "Cardinality(%s) = 1".formatted(it)));
      case Int number when random.nextBoolean() ->
          pick(List.of(it + " <= " + number, "(%s + 1) %% 2 = 0".formatted(it)));
      default -> it + " = " + value;
    };
  }

  private String aboutOneKey(String it, Fn function, Value other) {
    int index = pickVarying(function, other);
    var key = function.keys().get(index);
    var value = function.values().get(index);
    var otherValue = other instanceof Fn fn ? fn.get(key).orElse(other) : other;
    boolean isField = key instanceof Str name && name.text().matches("[a-z][A-Za-z]+");
    if (!isField && random.nextBoolean()) {
      return quantified(it, value, otherValue);
    }
    var selected = isField ? field(((Str) key).text()).apply(it) : "%s[%s]".formatted(it, key);
    return "(%s \\in DOMAIN %s %s %s)"
        .formatted(key, it, pick(List.of("=>", "/\\")), about(selected, value, otherValue));
  }

  /// Returns a function that selects a field, sometimes by a computed name.
  private UnaryOperator<String> field(String name) {
    return random.nextInt(4) == 0
        ? it -> "%s[\"%s\" \\o \"%s\"]".formatted(it, name.substring(0, 1), name.substring(1))
        : it -> it + "." + name;
  }

  private String quantified(String it, Value element, Value other) {
    var key = "k" + boundNames++;
    var body = about("%s[%s]".formatted(it, key), element, other);
    return random.nextInt(4) == 0
        ? "(DOMAIN %s # {} => LET %s == CHOOSE x%2$s \\in DOMAIN %1$s : TRUE IN %s)"
            .formatted(it, key, body)
        : "(%s %s \\in DOMAIN %s : %s)".formatted(pick(List.of("\\A", "\\E")), key, it, body);
  }

  private String aboutWhole(String it, Value value) {
    int size = value instanceof Fn function ? function.size() : ((Tuple) value).size();
    return switch (random.nextInt(5)) {
      case 0 -> "Cardinality(DOMAIN %s) = %s".formatted(it, size);
      case 1 ->
          "Len(ToString(%s)) %% 2 = 0".formatted(random.nextBoolean() ? it : "TLCEval(" + it + ")");
      case 2 -> "%s \\in {%s}".formatted(it, value);
      case 3 -> "DOMAIN %s = DOMAIN (%s)".formatted(it, value);
      default -> "%s = (%s)".formatted(it, value);
    };
  }

  /// Returns a predicate that compares one field, or the whole record, across the ranks.
  private String ofAllRanks() {
    var rank = (Fn) ((Fn) sample("mds")).values().getFirst();
    var key = rank.keys().get(pickVarying(rank, ((Fn) sample("mds")).values().getFirst()));
    var name = key.equals(Value.of("discovers")) ? "exports" : ((Str) key).text();
    var part = random.nextInt(8) == 0 ? UnaryOperator.<String>identity() : field(name);
    var all = "{%s : q \\in Ranks}".formatted(part.apply("mds[q]"));
    return switch (random.nextInt(5)) {
      case 0 -> "(%s = %s)".formatted(part.apply("mds[0]"), part.apply("mds[1]"));
      case 1 -> "(Cardinality(%s) = 1)".formatted(all);
      case 2 -> "((CHOOSE v \\in %s : TRUE) = %s)".formatted(all, part.apply("mds[0]"));
      case 3 -> "([mds[0] EXCEPT !.%s = mds[1].%1$s] = mds[0])".formatted(name);
      default -> "(Cardinality({DOMAIN mds[q] : q \\in Ranks}) = 1)";
    };
  }
}
