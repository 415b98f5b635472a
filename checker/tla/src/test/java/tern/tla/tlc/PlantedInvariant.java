package tern.tla.tlc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// A random state, and random invariants that are true in it, or false because of one planted part.
/// The variable `x` is a record with the sequence `f`, the record `r` and the set `s`, all of which
/// hold the same numbers.
final class PlantedInvariant {
  /// The comment at the end of the planted part's line.
  static final String MARK = " \\* planted ";

  private final Random random;
  private final String name;
  private final List<Integer> numbers;

  /// The operators that the formulas call.
  final List<String> definitions = new ArrayList<>();

  /// The values of the quantifiers' variables around the planted part.
  final Map<String, Integer> bound = new HashMap<>();

  /// The number that makes the planted part false.
  int culprit;

  private int names;

  PlantedInvariant(String name, Random random) {
    this.name = name;
    this.random = random;
    this.numbers = random.ints(-9, 10).distinct().limit(3).boxed().toList();
  }

  String state() {
    return "[x |-> [f |-> <<%d, %d, %d>>, r |-> [a |-> %1$d, b |-> %2$d, c |-> %3$d], s |-> {%1$d, %2$d, %3$d}]]"
        .formatted(numbers.toArray());
  }

  private String fresh(String prefix) {
    return prefix + name + "n" + names++;
  }

  @SafeVarargs
  private String oneOf(Supplier<String>... forms) {
    return "(" + forms[random.nextInt(forms.length)].get() + ")";
  }

  /// Returns a true formula, which may have false parts.
  String truth(int depth) {
    int i = random.nextInt(3);
    var fact = "x.f[%d] = %d".formatted(i + 1, numbers.get(i));
    return depth == 0
        ? "(" + fact + ")"
        : oneOf(
            () -> truth(depth - 1) + " /\\ " + truth(depth - 1),
            () -> "x.f[1] > 9 \\/ " + truth(depth - 1),
            () -> "x.r.a > 9 => x.r.b > 9",
            () -> "~(x.f[2] > 9 /\\ " + truth(depth - 1) + ")",
            () -> "x \\in [f : Seq(Int), r : [{\"a\", \"b\", \"c\"} -> -9..9], s : SUBSET Int]",
            () -> "\\A %s \\in x.s : %s".formatted(fresh("e"), truth(depth - 1)));
  }

  /// Returns a formula whose first false part is the planted one.
  String falsehood(int depth) {
    int i = random.nextInt(3);
    if (depth == 0) {
      return planted(i);
    }
    Supplier<String> rest = () -> falsehood(depth - 1);
    return oneOf(
        () -> truth(2) + " /\\ " + rest.get() + " /\\ x.f[1] > 9",
        () -> truth(1) + " => " + rest.get(),
        () -> "IF " + truth(1) + " THEN " + rest.get() + " ELSE x.f[1] > 9",
        () -> "IF ~" + truth(1) + " THEN x.f[1] > 9 ELSE " + rest.get(),
        () -> "CASE x.f[1] > 9 -> TRUE [] OTHER -> " + rest.get(),
        () -> "LET %s == %s IN %1$s".formatted(fresh("Let"), rest.get()),
        () -> "~~" + rest.get(),
        () -> quantified(i, rest),
        () -> called(rest));
  }

  private String quantified(int index, Supplier<String> body) {
    var variable = fresh("i");
    bound.put(variable, index + 1);
    var form =
        random.nextBoolean()
            ? "\\A %s \\in 1..3 : %1$s = %d => %s"
            : "~\\E %s \\in 1..3 : ~(%1$s = %d => %s)";
    return form.formatted(variable, index + 1, body.get());
  }

  /// Passes the variables that are bound so far to a new operator.
  private String called(Supplier<String> body) {
    var call = fresh("Op") + (bound.isEmpty() ? "" : "(" + String.join(", ", bound.keySet()) + ")");
    definitions.add(call + " == " + body.get());
    return call;
  }

  private String planted(int index) {
    culprit = numbers.get(index);
    var position =
        bound.entrySet().stream()
            .filter(it -> it.getValue() == index + 1)
            .map(Map.Entry::getKey)
            .findAny();
    var entry = "x.f[" + position.orElse(String.valueOf(index + 1)) + "]";
    var others = IntStream.range(0, 3).filter(it -> it != index).mapToObj(numbers::get).toList();
    var set = "{%d, %d}".formatted(others.toArray());
    return oneOf(
        () -> marked(entry + " < " + culprit),
        () -> marked(entry + " # " + culprit),
        () -> marked(entry + " \\in " + set),
        () -> marked("x.f \\in Seq(" + set + ")"),
        () -> marked("x.f \\in [1..3 -> " + set + "]"),
        () -> marked("x.r \\in [a : %s, b : %1$s, c : %1$s]".formatted(set)),
        () -> marked("x.s \\subseteq " + set),
        () ->
            marked(
                "x \\in [f : Seq(Int), r : [{\"a\", \"b\", \"c\"} -> Int], s : SUBSET "
                    + set
                    + "]"));
  }

  private String marked(String part) {
    return "\n  " + part + MARK + name + "\n  ";
  }
}
