package tern.tla.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import tern.tla.eval.code.Expr;
import tern.tla.eval.code.Functions;
import tern.tla.eval.code.Library;
import tern.tla.eval.code.Loops;
import tern.tla.eval.code.Loops.Range;
import tern.tla.eval.code.Path;
import tern.tla.eval.value.Atom;
import tern.tla.formula.Formula;
import tern.tla.formula.Formula.Bound;
import tern.tla.formula.Primitive;

/// Translates the formulas that bind names to the elements of sets.
final class Bindings {
  private final Translator translator;

  Bindings(Translator translator) {
    this.translator = translator;
  }

  /// Builds a loop from its range and its body.
  private interface Loop extends BiFunction<Range, Expr, Expr> {}

  Expr binding(Formula.Binding formula, Scope scope) {
    return switch (formula.binder()) {
      case EXISTS -> nested(formula, scope, Loops::exists, Loops::exists);
      case FOR_ALL -> nested(formula, scope, Loops::forAll, Loops::forAll);
      case IMAGE -> nested(formula, scope, Loops::unionOfImage, Loops::image);
      case CHOOSE -> nested(formula, scope, Loops::choose, Loops::choose);
      case FILTER -> single(formula.bounds(), formula.body(), scope, scope, Loops::filter);
      case FUNCTION -> single(formula.bounds(), formula.body(), scope, scope, Loops::function);
    };
  }

  /// Translates `UNION {body : x \in S}`.
  Expr unionOfImage(Formula.Binding image, Scope scope) {
    return nested(image, scope, Loops::unionOfImage, Loops::unionOfImage);
  }

  Expr recursiveFunction(Formula.RecursiveFunction formula, Scope scope) {
    var self = Path.Local.parameter();
    var meaning = new Meaning.Parameter(self, /* arity= */ 0, scope.isPrimed());
    return single(
        formula.bounds(),
        formula.body(),
        scope,
        scope.with(formula.self(), meaning),
        (range, body) -> Loops.recursiveFunction(self, range, body));
  }

  /// Returns a loop for each bound, one inside the other.
  private Expr nested(Formula.Binding formula, Scope outer, Loop around, Loop innermost) {
    List<Range> ranges = new ArrayList<>();
    Scope scope = outer;
    for (Bound bound : formula.bounds()) {
      var name = Path.Local.bound();
      ranges.add(new Range(name, translator.caches.around(Library.listed(set(bound, outer)))));
      scope = bind(bound, name, scope);
    }
    Range range = ranges.getLast();
    Expr result = innermost.apply(range, translator.translate(formula.body(), scope));
    for (int i = ranges.size() - 2; i >= 0; i--) {
      range = ranges.get(i).before(range);
      result = around.apply(range, translator.caches.around(result));
    }
    return result;
  }

  /// Returns one loop over the product of the bounds' sets, which may be infinite.
  private Expr single(List<Bound> bounds, Formula body, Scope outer, Scope ofBody, Loop loop) {
    var name = Path.Local.bound();
    List<Expr> sets = new ArrayList<>();
    Scope scope = ofBody;
    for (Bound bound : bounds) {
      sets.add(set(bound, outer));
      scope = bind(bound, bounds.size() == 1 ? name : item(name, sets.size()), scope);
    }
    Expr set =
        sets.size() == 1
            ? sets.getFirst()
            : translator.caches.around(translator.library.call(Primitive.PRODUCT, sets));
    return loop.apply(new Range(name, set), translator.translate(body, scope));
  }

  Expr set(Bound bound, Scope scope) {
    Expr set = translator.translate(bound.set(), scope);
    return bound.isTuple()
        ? translator.caches.around(Library.tuples(set, bound.names().size()))
        : set;
  }

  /// Returns the scope in which the names of a bound stand for an element, or for its items.
  Scope bind(Bound bound, Expr element, Scope outer) {
    Scope scope = outer;
    for (int i = 0; i < bound.names().size(); i++) {
      var meaning = new Meaning.Fixed(bound.isTuple() ? item(element, i + 1) : element);
      scope = scope.with(bound.names().get(i), meaning);
    }
    return scope;
  }

  private Expr item(Expr tuple, int position) {
    var caches = translator.caches;
    return caches.around(Functions.apply(tuple, caches.constant(Atom.of(position))));
  }
}
