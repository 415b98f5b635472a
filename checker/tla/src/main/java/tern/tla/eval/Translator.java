package tern.tla.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.tla.eval.code.Caches;
import tern.tla.eval.code.Constant;
import tern.tla.eval.code.Expr;
import tern.tla.eval.code.Failure;
import tern.tla.eval.code.Functions;
import tern.tla.eval.code.InNextState;
import tern.tla.eval.code.Library;
import tern.tla.eval.code.Logic;
import tern.tla.eval.code.NamedAction;
import tern.tla.eval.code.Path;
import tern.tla.eval.code.Steps;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.Pool;
import tern.tla.formula.Callers;
import tern.tla.formula.Formula;
import tern.tla.formula.Primitive;
import tern.tla.formula.ResolvedSpec;

/// Translates a spec's formulas to code. It leaves names and calls to [Calls], and the formulas
/// that bind a name to [Bindings]. Not thread-safe.
final class Translator {
  /// The number of expressions above which a spec is too large, once its operators are inlined.
  private static final int MAX_EXPRESSIONS = 3_000_000;

  final Caches caches;
  final Library library;
  final Steps steps;
  final Calls calls = new Calls(this);
  final Bindings bindings = new Bindings(this);

  private final Pool pool;
  private final List<Path.Variable> unprimed = new ArrayList<>();
  private final List<Path.Variable> primed = new ArrayList<>();
  private final Callers enabling = new Callers(Primitive.ENABLED);
  private int expressions;

  Translator(ResolvedSpec spec, Pool pool) {
    this.pool = pool;
    this.caches = new Caches(pool, spec.variables().size());
    this.library = new Library(pool, caches);
    this.steps = new Steps(caches);
    for (int i = 0; i < spec.variables().size(); i++) {
      unprimed.add(new Path.Variable(i, /* isPrimed= */ false));
      primed.add(new Path.Variable(i, /* isPrimed= */ true));
    }
  }

  /// Returns the code of a formula, with a cache around it if that is likely to pay.
  Expr translate(Formula formula, Scope scope) {
    if (++expressions > MAX_EXPRESSIONS) {
      return new Failure("a spec that is too large once its operators are inlined");
    }
    return caches.around(
        switch (formula) {
          case Formula.Truth it -> it.value() ? Constant.TRUE : Constant.FALSE;
          case Formula.Numeral it -> caches.constant(Atom.of(it.value()));
          case Formula.Text it -> caches.constant(pool.string(it.value()));
          case Formula.ModelValue it -> caches.constant(pool.modelValue(it.name()));
          case Formula.Call it ->
              it.symbol() instanceof Primitive operator
                  ? primitive(operator, it.arguments(), scope)
                  : calls.call(it, scope);
          case Formula.Operator it -> calls.lambda(it.symbol(), scope, scope);
          case Formula.Binding it -> bindings.binding(it, scope);
          case Formula.RecursiveFunction it -> bindings.recursiveFunction(it, scope);
          case Formula.Except it -> except(it, scope);
          case Formula.OldValue _ -> oldValue(scope);
          case Formula.If it -> choice(it.condition(), it.then(), it.otherwise(), scope);
          case Formula.Let it -> calls.let(it, scope);
          case Formula.Instance it -> calls.instance(it, scope);
          case Formula.Named it -> named(it, scope, translate(it.body(), scope));
          case Formula.ForTlc it -> new Failure(it.reason());
        });
  }

  List<Expr> translateAll(List<Formula> formulas, Scope scope) {
    List<Expr> all = new ArrayList<>();
    for (Formula formula : formulas) {
      all.add(translate(formula, scope));
    }
    return all;
  }

  /// Gives a name to the steps of some code.
  Expr named(Formula.Named mark, Scope scope, Expr code) {
    if (Constant.is(false, code)) {
      return code;
    }
    List<Expr> items = new ArrayList<>(List.of(caches.constant(pool.label(mark.name()))));
    items.addAll(translateAll(mark.arguments(), scope));
    Expr event = caches.around(NamedAction.event(items));
    return new NamedAction(mark.name(), event, !mark.isFinal(), code, primed);
  }

  Expr variable(int index, boolean isPrimed) {
    return (isPrimed ? primed : unprimed).get(index);
  }

  private Expr primitive(Primitive operator, List<Formula> operands, Scope scope) {
    return switch (operator) {
      case AND -> conjunction(operands, scope);
      case PRIME, UNCHANGED, ENABLED, STEP_OR_STUTTER, CHANGING_STEP ->
          scope.isPrimed()
              ? new Failure("an action within a prime or an initial predicate")
              : action(operator, operands, scope);
      case UNION -> union(operands.getFirst(), scope);
      default -> library.call(operator, translateAll(operands, scope));
    };
  }

  /// Leaves out the conjuncts that are known to be true, or that follow a false one.
  private Expr conjunction(List<Formula> conjuncts, Scope scope) {
    List<Expr> parts = new ArrayList<>();
    for (Formula conjunct : conjuncts) {
      Expr part = translate(conjunct, scope);
      if (!Constant.is(true, part)) {
        parts.add(part);
      }
      if (Constant.is(false, part)) {
        break;
      }
    }
    return Logic.and(parts);
  }

  private Expr action(Primitive operator, List<Formula> operands, Scope scope) {
    Formula first = operands.getFirst();
    return switch (operator) {
      case PRIME ->
          scope.names() == null && enabling.include(first)
              ? new InNextState(translate(first, scope), primed)
              : translate(first, scope.primed(true));
      case UNCHANGED -> unchanged(first, scope);
      case STEP_OR_STUTTER ->
          Logic.or(List.of(translate(first, scope), unchanged(operands.getLast(), scope)));
      case CHANGING_STEP ->
          Logic.and(
              List.of(translate(first, scope), Logic.not(unchanged(operands.getLast(), scope))));
      default ->
          Renaming.isPlain(first, scope, calls)
              ? steps.enabled(translate(first, scope), primed)
              : new Failure("ENABLED in an instance that does not just rename variables");
    };
  }

  private Expr unchanged(Formula subscript, Scope scope) {
    return Logic.unchanged(translate(subscript, scope), translate(subscript, scope.primed(true)));
  }

  /// Translates `UNION sets`. If the sets are written out, they may be huge or infinite, as in
  /// `UNION {[1..n -> S] : n \in T}`.
  private Expr union(Formula sets, Scope scope) {
    if (sets instanceof Formula.Binding it && it.binder() == Formula.Binder.IMAGE) {
      return bindings.unionOfImage(it, scope);
    } else if (sets instanceof Formula.Call it && it.symbol() == Primitive.SET) {
      return Library.unionOf(translateAll(it.arguments(), scope));
    }
    return library.call(Primitive.UNION, List.of(translate(sets, scope)));
  }

  private Expr choice(Formula condition, Formula then, @Nullable Formula otherwise, Scope scope) {
    Formula rest =
        Objects.requireNonNullElse(otherwise, new Formula.ForTlc("a CASE without a true arm"));
    Expr test = translate(condition, scope);
    if (Constant.is(true, test) || Constant.is(false, test)) {
      return translate(Constant.is(true, test) ? then : rest, scope);
    }
    return Logic.choice(test, translate(then, scope), translate(rest, scope));
  }

  private Expr except(Formula.Except update, Scope scope) {
    var old = Path.Local.bound();
    var meaning = new Meaning.Parameter(old, /* arity= */ 0, scope.isPrimed());
    return Functions.except(
        translate(update.function(), scope),
        translateAll(update.path(), scope),
        old,
        translate(update.value(), scope.with(Scope.OLD_VALUE, meaning)));
  }

  private static Expr oldValue(Scope scope) {
    return scope.find(Scope.OLD_VALUE) instanceof Meaning.Parameter it
            && it.isPrimed() == scope.isPrimed()
        ? it.name()
        : new Failure("a primed @");
  }
}
