package tern.tla.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tern.checker.tlc.StepName;
import tern.tla.eval.code.Expr;
import tern.tla.eval.code.Library;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Val;
import tern.tla.formula.Formula;
import tern.tla.formula.Primitive;
import tern.tla.formula.Symbol;

/// Splits the next-state relation at `\/` and at `\E` over constant sets, and translates each part
/// by itself. A part then has constants in place of its bound names. It reads `pc[2]` instead of
/// `pc[self]`, and its conditions on these constants are gone.
final class Actions {
  /// The most copies that are made of one formula.
  private static final int MAX_COPIES = 256;

  /// A part of the relation.
  ///
  /// @param name the name of its steps, or of the group of actions that it belongs to
  /// @param choices the constants that stand for its bound names
  record Action(String name, List<Val> choices, Formula formula, Expr code) {}

  /// The way from the relation to one of its parts.
  ///
  /// @param isNamed whether it has passed the call of an action, so that the name is final
  /// @param marks marks code with the last name that it has passed
  /// @param copies the number of copies that the quantifiers so far have made
  /// @param choices the elements that these quantifiers have bound
  private record Route(
      String name, boolean isNamed, UnaryOperator<Expr> marks, int copies, List<Val> choices) {
    /// Returns the way to the copy for one of `count` elements.
    Route choosing(Val element, int count) {
      var more = Stream.concat(choices.stream(), Stream.of(element)).toList();
      return new Route(name, isNamed, marks, copies * count, more);
    }

    Route calling(String operator) {
      return isNamed ? this : new Route(operator, isNamed, marks, copies, choices);
    }
  }

  private final Translator translator;
  private final Calls calls;
  private final List<Action> found = new ArrayList<>();

  private Actions(Translator translator) {
    this.translator = translator;
    this.calls = translator.calls;
  }

  static List<Action> of(Formula next, Scope scope, Translator translator) {
    var actions = new Actions(translator);
    var start = new Route("Next", /* isNamed= */ false, code -> code, 1, List.of());
    actions.split(next, scope, start);
    return actions.found;
  }

  private void split(Formula formula, Scope scope, Route route) {
    List<Meaning> meanings = new ArrayList<>();
    switch (formula) {
      case Formula.Call it when it.symbol() == Primitive.OR -> {
        for (Formula disjunct : it.arguments()) {
          split(disjunct, scope, route);
        }
      }
      case Formula.Call it
          when it.symbol() instanceof Symbol.Definition definition
              && !definition.isRecursive()
              && scope.find(definition) == null ->
          splitCall(it, definition, scope, route);
      case Formula.Binding it when it.binder() == Formula.Binder.EXISTS ->
          splitExists(it, scope, route);
      case Formula.Named it -> {
        UnaryOperator<Expr> marks = code -> translator.named(it, scope, code);
        split(
            it.body(),
            scope,
            new Route(it.name(), it.isFinal(), marks, route.copies, route.choices));
      }
      case Formula.Instance it -> {
        Scope inner = calls.substitute(it, scope, meanings);
        unshare(meanings);
        split(it.body(), inner, route);
      }
      case Formula.Let it when isDisjunction(it.body()) -> {
        Scope inner = calls.define(it, scope, meanings);
        unshare(meanings);
        split(it.body(), inner, route);
      }
      default -> add(formula, scope, route);
    }
  }

  private static boolean isDisjunction(Formula formula) {
    return (formula instanceof Formula.Named named && isDisjunction(named.body()))
        || (formula instanceof Formula.Call call && call.symbol() == Primitive.OR)
        || (formula instanceof Formula.Binding it && it.binder() == Formula.Binder.EXISTS);
  }

  private void add(Formula formula, Scope scope, Route route) {
    Expr code = route.marks.apply(translator.translate(formula, scope));
    found.add(new Action(route.name, route.choices, formula, code));
  }

  private void splitCall(
      Formula.Call call, Symbol.Definition definition, Scope scope, Route route) {
    List<Meaning> arguments = calls.arguments(call.arguments(), scope);
    unshare(arguments);
    Scope inner = Calls.pass(definition, arguments, scope.ofDefinitions());
    split(definition.body(), inner, route.calling(StepName.withoutInstance(definition.name())));
  }

  private void splitExists(Formula.Binding exists, Scope scope, Route route) {
    Formula.Bound first = exists.bounds().getFirst();
    Expr set = Library.listed(translator.bindings.set(first, scope));
    if (!(translator.caches.valueNow(set) instanceof SetVal elements)
        || (elements.size() == 0 && exists.bounds().size() > 1) // a later set may fail
        || (long) elements.size() * route.copies > MAX_COPIES) {
      add(exists, scope, route);
      return;
    }
    List<Formula.Bound> others = exists.bounds().subList(1, exists.bounds().size());
    Formula rest =
        others.isEmpty()
            ? exists.body()
            : new Formula.Binding(exists.binder(), others, exists.body());
    for (int i = 0; i < elements.size(); i++) {
      Expr element = translator.caches.constant(elements.get(i));
      var inner = route.choosing(elements.get(i), elements.size());
      split(rest, translator.bindings.bind(first, element, scope), inner);
    }
  }

  /// Lets each use of these meanings have its own evaluation, since no code encloses all the parts.
  private static void unshare(List<Meaning> meanings) {
    for (Meaning meaning : meanings) {
      if (meaning instanceof Meaning.Argument argument) {
        argument.isBound = true;
      }
    }
  }
}
