package tern.tla.tlc;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates a module with a random next-state relation over the variable `x`. Its operators are
/// actions, groups and helpers in many styles, and its formulas nest all connectives.
final class RandomRelation {
  static final int STATES = 6;
  private static final int PARTS = 25;

  private final Random random;
  private final List<String> definitions = new ArrayList<>();

  private RandomRelation(long seed) {
    this.random = new Random(seed);
  }

  /// Returns definitions that end with `Spec`. They need the module `Dial`.
  static String definitions(long seed) {
    var module = new RandomRelation(seed);
    module.definitions.add("Set(n) == x' = n % " + STATES);
    module.definitions.add("D == INSTANCE Dial WITH At <- 2, v <- x");
    var disjuncts = IntStream.range(0, PARTS).mapToObj(it -> module.formula("1", 4));
    var next = disjuncts.collect(Collectors.joining(" \\/ "));
    var root = seed % 2 == 0 ? "Next" : "Step"; // only the first name marks a relation
    module.definitions.add(root + " == " + next);
    module.definitions.add("Spec == x = 0 /\\ [][%s]_x".formatted(root));
    return String.join("\n", module.definitions);
  }

  /// Returns an action formula in parentheses, which may use the expression `n`.
  private String formula(String n, int depth) {
    return "(" + (depth == 0 ? leaf(n) : compound(n, depth - 1)) + ")";
  }

  private String leaf(String n) {
    return switch (random.nextInt(6)) {
      case 0 -> "x' = " + n;
      case 1 -> "UNCHANGED x";
      case 2 -> "D!Any";
      case 3 -> "x' \\in {0, %s}".formatted(n);
      default -> "Set(x + %s)".formatted(n);
    };
  }

  private String compound(String n, int depth) {
    var guard = "x %% 3 # %d".formatted(random.nextInt(3));
    var bound = "k" + depth;
    return switch (random.nextInt(14)) {
      case 0, 1 -> formula(n, depth) + " \\/ " + formula(n, depth);
      case 2 -> guard + " /\\ " + formula(n, depth);
      case 3 -> formula(n, depth) + " /\\ x' # 3";
      case 4 -> formula(n, depth) + " /\\ " + formula(n, depth);
      case 5, 6 -> "\\E %s \\in 1..(x %% 4) : %s".formatted(bound, formula(bound, depth));
      case 7 -> "IF %s THEN %s ELSE %s".formatted(guard, formula(n, depth), formula(n, depth));
      case 8 -> "LET %s == %s + 1 IN %s".formatted(bound, n, formula(bound, depth));
      case 9 -> define("", formula("2", depth));
      case 10 -> // in some states, both conditions are true
          "CASE %s -> %s [] x > 2 -> %s [] OTHER -> %s"
              .formatted(guard, formula(n, depth), formula(n, depth), formula(n, depth));
      case 11 ->
          "x' \\in 0..3 /\\ IF x' > 1 THEN %s ELSE %s"
              .formatted(formula(n, depth), formula(n, depth));
      default -> define("(p)", formula("p", depth)) + "(" + n + ")";
    };
  }

  /// Adds an operator, and returns its name. Some names mark the operator as a relation.
  private String define(String parameters, String body) {
    var name = "Op" + definitions.size() + (random.nextInt(4) == 0 ? "Next" : "");
    definitions.add(name + parameters + " == " + body);
    return name;
  }
}
