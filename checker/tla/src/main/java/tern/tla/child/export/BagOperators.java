package tern.tla.child.export;

import java.util.List;
import tern.tla.formula.Formula;
import tern.tla.formula.Formula.Binder;
import tern.tla.formula.Primitive;
import tern.tla.formula.Symbol;
import tern.tla.formula.Symbol.Definition;
import tlc2.value.impl.MethodValue;

/// The operators of the module `Bags`. Their definitions mean the same as TLC's Java, except that
/// TLC refuses an argument that is no bag.
final class BagOperators {
  private BagOperators() {}

  /// Whether an override is one of TLC's operators on bags.
  static boolean include(Object override) {
    return override instanceof MethodValue && override.toString().contains(" tlc2.module.Bags.");
  }

  /// Makes an operator leave those calls to TLC in which an argument must be a bag, but is not.
  static Definition guarded(Definition operator) {
    List<Symbol> all = operator.parameters().reversed(); // an instance puts its own first
    List<Formula> conditions =
        switch (operator.name().substring(operator.name().lastIndexOf('!') + 1)) {
          case "\\oplus", "\\ominus", "\\sqsubseteq" ->
              List.of(isBag(all.get(1).of()), isBag(all.get(0).of()));
          case "BagUnion" -> {
            var bag = new Symbol.Local(0, /* isVariable= */ false);
            yield List.of(forAll(bag, all.getFirst().of(), isBag(bag.of())));
          }
          case "BagCardinality", "BagOfAll", "BagIn", "CopiesIn" ->
              List.of(isBag(all.getFirst().of()));
          default -> List.of();
        };
    if (!conditions.isEmpty()) {
      var refusal = new Formula.ForTlc("an argument that is no bag");
      operator.define(new Formula.If(Primitive.AND.of(conditions), operator.body(), refusal));
    }
    return operator;
  }

  private static Formula isBag(Formula bag) {
    var element = new Symbol.Local(0, /* isVariable= */ false);
    var copies = Primitive.APPLY.of(bag, element.of());
    return forAll(
        element, Primitive.DOMAIN.of(bag), Primitive.GREATER.of(copies, new Formula.Numeral(0)));
  }

  private static Formula forAll(Symbol name, Formula set, Formula body) {
    var bound = new Formula.Bound(List.of(name), /* isTuple= */ false, set);
    return new Formula.Binding(Binder.FOR_ALL, List.of(bound), body);
  }
}
