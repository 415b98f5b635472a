package tern.tla.formula;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;

/// Tells which formulas may call one operator, also through definitions. Not thread-safe.
public final class Callers {
  private final Symbol operator;
  private final IdentityHashMap<Formula, Boolean> known = new IdentityHashMap<>();

  public Callers(Symbol operator) {
    this.operator = operator;
  }

  public boolean include(Formula formula) {
    return known.computeIfAbsent(formula, this::search);
  }

  private boolean search(Formula root) {
    var called = new HashSet<Symbol>();
    for (var left = new ArrayDeque<>(List.of(root)); !left.isEmpty(); ) {
      var formula = left.pop();
      parts(formula).forEach(left::push);
      var symbol =
          switch (formula) {
            case Formula.Call it -> it.symbol();
            case Formula.Operator it -> it.symbol();
            default -> null;
          };
      if (symbol != null && called.add(symbol) && symbol instanceof Symbol.Definition it) {
        left.push(it.body());
      }
    }
    return called.contains(operator);
  }

  private static Stream<Formula> parts(Formula formula) {
    return switch (formula) {
      case Formula.Call it -> it.arguments().stream();
      case Formula.Binding it -> parts(it.bounds(), it.body());
      case Formula.RecursiveFunction it -> parts(it.bounds(), it.body());
      case Formula.Except it ->
          Stream.concat(Stream.of(it.function(), it.value()), it.path().stream());
      case Formula.If it ->
          Stream.concat(Stream.of(it.condition(), it.then()), Stream.ofNullable(it.otherwise()));
      case Formula.Let it -> Stream.of(it.body());
      case Formula.Named it -> Stream.of(it.body());
      case Formula.Instance it ->
          Stream.concat(
              Stream.of(it.body()),
              it.substitutions().stream().map(Formula.Substitution::replacement));
      default -> Stream.empty();
    };
  }

  private static Stream<Formula> parts(List<Formula.Bound> bounds, Formula body) {
    return Stream.concat(Stream.of(body), bounds.stream().map(Formula.Bound::set));
  }
}
