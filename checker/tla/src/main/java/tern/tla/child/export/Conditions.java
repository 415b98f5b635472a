package tern.tla.child.export;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.child.tree.TlcErrors;
import tern.tla.formula.Formula;
import tern.tla.formula.Formula.Binder;
import tern.tla.formula.Formula.Bound;
import tern.tla.formula.Primitive;
import tern.tla.formula.ResolvedSpec.Probe;
import tern.tla.formula.Symbol;
import tern.tla.formula.Symbol.Definition;
import tern.tla.wire.Condition;
import tern.tla.wire.Condition.Kind;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.ToolGlobals;

/// Finds the [Condition]s of an invariant, and writes a [Probe] for each. In `\A x \in S : P => Q`,
/// the condition `P` arises in the states that satisfy `\E x \in S : P`.
final class Conditions {
  /// The number of conditions after which no further ones are looked for.
  private static final int MAX_CONDITIONS = 1_000;

  private final Expressions expressions;
  private final Set<String> modules;
  private final Map<Condition, Probe> probes = new LinkedHashMap<>();

  /// The conditions that must arise while a guard holds. An invariant may well mean that any other
  /// never arises together with the guard.
  private enum Reach {
    ALL,
    /// Not those in a negated part, such as the `Q` of `P => ~Q`.
    WANTED,
    NONE
  }

  /// A guard, a binder or a definition around a formula.
  private record Layer(UnaryOperator<Formula> around, Reach reach) {}

  /// The meaning of a parameter, with those of the parameters that it mentions.
  private record Argument(Formula formula, Map<Symbol, Argument> arguments) {}

  /// The surroundings of a formula.
  ///
  /// @param wanted the value of the formula that helps the invariant to hold
  private record Scope(
      List<Layer> layers, Map<Symbol, Argument> arguments, List<String> calls, boolean wanted) {
    Scope within(UnaryOperator<Formula> around) {
      return new Scope(plus(layers, new Layer(around, Reach.ALL)), arguments, calls, wanted);
    }

    Scope behind(Formula guard, Reach reach) {
      var layer = new Layer(it -> Primitive.AND.of(guard, it), reach);
      return new Scope(plus(layers, layer), arguments, calls, wanted);
    }

    Scope with(Map<Symbol, Argument> others) {
      return new Scope(layers, others, calls, wanted);
    }

    Scope calling(String call) {
      return new Scope(layers, arguments, plus(calls, call), wanted);
    }

    Scope negated() {
      return new Scope(layers, arguments, calls, !wanted);
    }

    /// Puts a formula into the layers. Without its guard, a formula may have no value.
    Formula enclose(Formula formula, Predicate<Reach> applies) {
      Formula whole = formula;
      for (Layer layer : layers.reversed()) {
        whole = applies.test(layer.reach) ? layer.around.apply(whole) : Primitive.ATTEMPT.of(whole);
      }
      return whole;
    }

    private static <T> List<T> plus(List<T> list, T last) {
      return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
  }

  private Conditions(Expressions expressions, Set<String> modules) {
    this.expressions = expressions;
    this.modules = modules;
  }

  /// Returns the probes for the conditions that are written in these modules.
  static List<Probe> of(Formula invariant, Expressions expressions, Set<String> modules) {
    var conditions = new Conditions(expressions, modules);
    if (invariant instanceof Formula.Call(Definition definition, _, _)) {
      conditions.follow(
          definition.body(), new Scope(List.of(), Map.of(), List.of(), /* wanted= */ true));
    }
    return List.copyOf(conditions.probes.values());
  }

  private void follow(Formula formula, Scope scope) {
    SemanticNode source = expressions.sourceOf(formula);
    if (probes.size() >= MAX_CONDITIONS
        || (source != null && !modules.contains(source.getLocation().source()))) {
      return;
    }
    switch (formula) {
      case Formula.Let let ->
          follow(let.body(), scope.within(it -> new Formula.Let(let.definitions(), it)));
      case Formula.Instance instance -> followInstance(instance, scope);
      case Formula.If it -> followIf(it, scope);
      case Formula.Binding it when it.binder() == Binder.EXISTS || it.binder() == Binder.FOR_ALL ->
          followQuantifier(it, scope);
      case Formula.Call(Primitive operator, var operands, _) ->
          followConnective(operator, operands, scope);
      case Formula.Call it when source != null ->
          followName(it.symbol(), scope.arguments, it.arguments(), source, scope);
      default -> {}
    }
  }

  private void followConnective(Primitive operator, List<Formula> operands, Scope scope) {
    switch (operator) {
      case NOT -> follow(operands.getFirst(), scope.negated());
      case AND, OR -> followJunction(operator, flattened(operator, operands), scope);
      case IMPLIES -> followBranch(Kind.TRUE, operands.getFirst(), operands.getLast(), scope);
      case SUBSET_OF -> {
        if (scope.wanted) {
          note(Kind.ELEMENT, operands.getFirst(), scope);
        }
      }
      default -> {}
    }
  }

  private void followInstance(Formula.Instance instance, Scope scope) {
    var inner = new HashMap<>(scope.arguments);
    instance
        .substitutions()
        .forEach(it -> inner.put(it.target(), new Argument(it.replacement(), scope.arguments)));
    follow(
        instance.body(),
        scope.with(inner).within(it -> new Formula.Instance(instance.substitutions(), it)));
  }

  /// Follows an operator's definition, or the argument for a parameter. In a recursive operator, a
  /// condition may arise only at some depth.
  ///
  /// @param home the arguments at the place where the name is written
  private void followName(
      Symbol name,
      Map<Symbol, Argument> home,
      List<Formula> operands,
      SemanticNode call,
      Scope scope) {
    Argument argument = home.get(name);
    if (argument != null) {
      var passed = argument.formula instanceof Formula.Let it ? it.body() : argument.formula;
      if (passed instanceof Formula.Operator it) {
        followName(it.symbol(), argument.arguments, operands, call, scope);
      } else {
        follow(argument.formula, scope.with(argument.arguments));
      }
    } else if (name instanceof Definition definition && !definition.isRecursive()) {
      var inner = new HashMap<>(home);
      for (int i = 0; i < operands.size(); i++) {
        inner.put(definition.parameters().get(i), new Argument(operands.get(i), scope.arguments));
      }
      boolean isShown =
          !operands.isEmpty() || expressions.sourceOf(definition.body()) instanceof SubstInNode;
      var inside = isShown ? scope.calling(Formulas.source(call)) : scope;
      follow(definition.body(), inside.with(inner).within(it -> bind(definition, operands, it)));
    }
  }

  /// Returns a formula in which the parameters of a definition stand for these operands.
  private static Formula bind(Definition original, List<Formula> operands, Formula body) {
    Definition copy = original.withBody(body);
    return new Formula.Let(List.of(copy), copy.of(operands));
  }

  /// An operand is a premise in `~P \/ Q` and in `~(P /\ Q)`, which both mean an implication.
  private void followJunction(Primitive junction, List<Formula> operands, Scope outer) {
    boolean isOr = junction == Primitive.OR;
    Kind goesOn = isOr ? Kind.FALSE : Kind.TRUE;
    Scope scope = outer;
    for (Formula operand : operands.subList(0, operands.size() - 1)) {
      if (isOr == scope.wanted && (!isOr || isNegation(operand))) {
        note(goesOn, operand, scope);
        scope = scope.behind(arising(goesOn, operand), isOr ? Reach.WANTED : Reach.NONE);
      } else {
        follow(operand, scope);
        scope = scope.behind(arising(goesOn, operand), Reach.ALL);
      }
    }
    follow(operands.getLast(), scope);
  }

  private static List<Formula> flattened(Primitive junction, List<Formula> operands) {
    var all = new ArrayList<Formula>();
    for (Formula operand : operands) {
      all.addAll(
          operand instanceof Formula.Call it && it.symbol() == junction
              ? flattened(junction, it.arguments())
              : List.of(operand));
    }
    return all;
  }

  private static boolean isNegation(Formula formula) {
    return formula instanceof Formula.Call(Primitive it, _, _)
        && (it == Primitive.NOT || it == Primitive.UNEQUAL || it == Primitive.NOT_IN);
  }

  /// An empty set satisfies `\A` and `~\E`.
  private void followQuantifier(Formula.Binding quantifier, Scope outer) {
    boolean isUniversal = (quantifier.binder() == Binder.FOR_ALL) == outer.wanted;
    Scope scope = outer;
    for (Bound bound : quantifier.bounds()) {
      if (isUniversal && saysSomething(quantifier.body())) {
        note(Kind.ELEMENT, bound.set(), scope);
      }
      scope = scope.within(it -> new Formula.Binding(Binder.EXISTS, List.of(bound), it));
    }
    follow(quantifier.body(), scope);
  }

  /// Follows an `IF`, or an arm of a `CASE`, whose later arms have conditions of their own.
  private void followIf(Formula.If choice, Scope scope) {
    followBranch(Kind.TRUE, choice.condition(), choice.then(), scope);
    Formula otherwise = choice.otherwise();
    if (otherwise == null) {
      return;
    }
    if (expressions.sourceOf(choice) instanceof OpApplNode it
        && SpecTree.opcode(it) == ToolGlobals.OPCODE_ite) {
      followBranch(Kind.FALSE, choice.condition(), otherwise, scope);
    } else {
      follow(otherwise, scope.behind(arising(Kind.FALSE, choice.condition()), Reach.ALL));
    }
  }

  private void followBranch(Kind kind, Formula test, Formula branch, Scope scope) {
    if (saysSomething(branch)) {
      note(kind, test, scope);
    }
    follow(branch, scope.behind(arising(kind, test), Reach.WANTED));
  }

  /// Before a mere `TRUE` or `FALSE`, an invariant may well say that a condition never arises.
  private static boolean saysSomething(Formula formula) {
    return !(formula instanceof Formula.Truth);
  }

  private static Formula arising(Kind kind, Formula formula) {
    if (kind != Kind.ELEMENT) {
      return kind == Kind.TRUE ? formula : Primitive.NOT.of(formula);
    }
    var element = new Symbol.Local(0, /* isVariable= */ false);
    var bound = new Bound(List.of(element), /* isTuple= */ false, formula);
    return new Formula.Binding(Binder.EXISTS, List.of(bound), new Formula.Truth(true));
  }

  private void note(Kind kind, Formula formula, Scope scope) {
    SemanticNode source = expressions.sourceOf(formula);
    if (source == null) {
      return;
    }
    var condition =
        new Condition(
            kind, TlcErrors.spot(source.getLocation()), Formulas.source(source), scope.calls);
    Formula arises = arising(kind, formula);
    var probe =
        new Probe(
            condition,
            scope.enclose(arises, it -> it == Reach.ALL || (it == Reach.WANTED && scope.wanted)),
            scope.enclose(Primitive.NOT.of(arises), _ -> true));
    probes.merge(condition, probe, Conditions::either);
  }

  private static Probe either(Probe first, Probe second) {
    return new Probe(
        first.condition(),
        Primitive.OR.of(first.arises(), second.arises()),
        Primitive.OR.of(first.isMissed(), second.isMissed()));
  }
}
