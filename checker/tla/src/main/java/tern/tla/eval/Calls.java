package tern.tla.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tern.tla.eval.Meaning.Argument;
import tern.tla.eval.Meaning.Closure;
import tern.tla.eval.Meaning.Fixed;
import tern.tla.eval.Meaning.LocalOperator;
import tern.tla.eval.Meaning.Parameter;
import tern.tla.eval.code.Constant;
import tern.tla.eval.code.Expr;
import tern.tla.eval.code.Failure;
import tern.tla.eval.code.Lambda;
import tern.tla.eval.code.Path;
import tern.tla.eval.code.Shared;
import tern.tla.eval.code.Subroutine;
import tern.tla.formula.Formula;
import tern.tla.formula.Primitive;
import tern.tla.formula.Symbol;
import tern.tla.formula.Symbol.Definition;

/// Translates names and the calls of operators.
///
/// An operator that reads a variable is inlined, so that its inputs become paths such as `log[2]`.
/// A recursive operator, or a large one that reads no variable, is a [Subroutine]. In both cases an
/// argument is evaluated only if it is used, as TLA+ requires.
final class Calls {
  /// The cost up to which an expression is cheaper to repeat than to share.
  private static final int TRIVIAL_COST = 2;

  /// The cost up to which a call would take longer than the operator's body.
  private static final int SMALL_BODY = 12;

  private final Translator translator;

  Calls(Translator translator) {
    this.translator = translator;
  }

  /// The key of a definition's code, either as a subroutine or inlined with some arguments.
  private record Key(Definition definition, boolean isPrimed, Object arguments) {}

  Expr call(Formula.Call call, Scope scope) {
    return apply(call.symbol(), arguments(call.arguments(), scope), scope, scope);
  }

  List<Meaning> arguments(List<Formula> formulas, Scope scope) {
    List<Meaning> arguments = new ArrayList<>();
    for (Formula formula : formulas) {
      arguments.add(argument(formula, scope));
    }
    return arguments;
  }

  private Meaning argument(Formula formula, Scope scope) {
    if (formula instanceof Formula.Let let && let.body() instanceof Formula.Operator lambda) {
      return new Closure(lambda.symbol(), define(let, scope, new ArrayList<>()));
    }
    return formula instanceof Formula.Operator it
        ? new Closure(it.symbol(), scope)
        : new Argument(formula, scope);
  }

  Expr let(Formula.Let let, Scope outer) {
    List<Meaning> meanings = new ArrayList<>();
    Scope scope = define(let, outer, meanings);
    return bind(meanings, translator.translate(let.body(), scope));
  }

  /// Returns the scope of a `LET`'s body, and adds the meanings of its definitions to a list.
  Scope define(Formula.Let let, Scope outer, List<Meaning> meanings) {
    Scope scope = outer;
    List<LocalOperator> operators = new ArrayList<>();
    for (Definition definition : let.definitions()) {
      if (!isArgument(definition)) {
        operators.add(new LocalOperator());
        scope = scope.with(definition, operators.getLast());
      }
    }
    for (Definition definition : let.definitions()) {
      if (isArgument(definition)) {
        meanings.add(new Argument(definition.body(), scope));
        scope = scope.with(definition, meanings.getLast());
      }
    }
    for (LocalOperator operator : operators) {
      operator.defineIn(scope);
    }
    return scope;
  }

  private static boolean isArgument(Definition definition) {
    return definition.parameters().isEmpty();
  }

  Expr instance(Formula.Instance instance, Scope outer) {
    List<Meaning> meanings = new ArrayList<>();
    Scope scope = substitute(instance, outer, meanings);
    return bind(meanings, translator.translate(instance.body(), scope));
  }

  /// Returns the scope within an instance, and adds the meanings of its substitutions to a list.
  Scope substitute(Formula.Instance instance, Scope outer, List<Meaning> meanings) {
    Scope scope = outer;
    for (var substitution : instance.substitutions()) {
      meanings.add(argument(substitution.replacement(), outer));
      scope = scope.substituting(substitution, meanings.getLast());
    }
    return scope;
  }

  /// Returns the scope of a definition's body for these arguments.
  static Scope pass(Definition definition, List<? extends Meaning> arguments, Scope home) {
    Scope scope = home;
    for (int i = 0; i < arguments.size(); i++) {
      scope = scope.with(definition.parameters().get(i), arguments.get(i));
    }
    return scope;
  }

  /// Applies a symbol, as it is understood in `home`, at the place `scope`.
  private Expr apply(Symbol symbol, List<Meaning> arguments, Scope home, Scope scope) {
    boolean isPrimed = scope.isPrimed();
    return switch (home.find(symbol)) {
      case Fixed it -> it.code();
      case Argument it -> use(it, isPrimed);
      case Closure it -> apply(it.operator(), arguments, it.scope(), scope);
      case Parameter it when it.isPrimed() != isPrimed -> primedParameter();
      case Parameter it ->
          it.arity() == 0 ? it.name() : Lambda.callOf(it.name(), operands(arguments, scope));
      case LocalOperator it ->
          expand((Definition) symbol, arguments, it.scope().primed(isPrimed), it.translations);
      case null ->
          switch (symbol) {
            case Symbol.Variable it -> translator.variable(it.index(), isPrimed);
            case Primitive it -> translator.library.call(it, operands(arguments, scope));
            case Definition it ->
                expand(
                    it,
                    arguments,
                    home.ofDefinitions().primed(isPrimed),
                    home.instance().translations());
            case Symbol.Local _ -> new Failure("a name without a value");
          };
    };
  }

  private static Expr primedParameter() {
    return new Failure("a primed parameter of a recursive operator");
  }

  /// Returns a call of a definition, whose body sees the names of `home`.
  private Expr expand(
      Definition definition, List<Meaning> arguments, Scope home, Map<Object, Object> known) {
    if (definition.isRecursive()) {
      return subroutine(definition, home, known).call(operands(arguments, home), null);
    } else if (definition.isConstant() && !arguments.isEmpty() && !hasOperator(definition)) {
      Subroutine subroutine = subroutine(definition, home, known);
      if (subroutine.cost() > SMALL_BODY) {
        return subroutine.call(
            operands(arguments, home), () -> inline(definition, arguments, home));
      }
    }
    // Calls whose arguments are equal constants or paths share their code, and so their memos.
    List<Object> values = new ArrayList<>();
    for (Meaning argument : arguments) {
      Expr code = argument instanceof Argument it ? code(it) : null;
      if (!(code instanceof Constant || code instanceof Path)
          || ((Argument) argument).scope.isPrimed() != home.isPrimed()) {
        return inline(definition, arguments, home);
      }
      values.add(code instanceof Constant constant ? constant.value() : code);
    }
    var key = new Key(definition, home.isPrimed(), values);
    if (!known.containsKey(key)) {
      known.put(key, inline(definition, arguments, home));
    }
    return (Expr) known.get(key);
  }

  private static boolean hasOperator(Definition definition) {
    return definition.parameters().stream().anyMatch(it -> arity(it) > 0);
  }

  private Expr inline(Definition definition, List<Meaning> arguments, Scope home) {
    Scope scope = pass(definition, arguments, home);
    return bind(arguments, translator.translate(definition.body(), scope));
  }

  private Subroutine subroutine(Definition definition, Scope home, Map<Object, Object> known) {
    var key = new Key(definition, home.isPrimed(), Subroutine.class);
    if (known.get(key) instanceof Subroutine translated) {
      return translated;
    }
    List<Path.Local> names = new ArrayList<>();
    List<Meaning> parameters = new ArrayList<>();
    for (Symbol parameter : definition.parameters()) {
      names.add(Path.Local.parameter());
      parameters.add(new Parameter(names.getLast(), arity(parameter), home.isPrimed()));
    }
    var subroutine = new Subroutine(names, /* isClosed= */ home.names() == null);
    known.put(key, subroutine); // its body may call it
    subroutine.define(inline(definition, parameters, home));
    if (definition
        .isRecursive()) { // the inputs of its own calls are now known, so memos can be used
      subroutine.define(inline(definition, parameters, home));
    }
    return subroutine;
  }

  /// Returns an operator as an argument.
  ///
  /// @param home the place where the operator is named
  Expr lambda(Symbol operator, Scope home, Scope scope) {
    List<Path.Local> names = new ArrayList<>();
    List<Meaning> parameters = new ArrayList<>();
    for (int i = 0; i < arity(operator); i++) {
      names.add(Path.Local.bound());
      parameters.add(new Parameter(names.getLast(), /* arity= */ 0, scope.isPrimed()));
    }
    return new Lambda(names, translator.caches.around(apply(operator, parameters, home, scope)));
  }

  private static int arity(Symbol symbol) {
    return switch (symbol) {
      case Primitive it -> it.arity();
      case Definition it -> it.parameters().size();
      case Symbol.Local it -> it.arity();
      case Symbol.Variable _ -> 0;
    };
  }

  private List<Expr> operands(List<Meaning> arguments, Scope scope) {
    List<Expr> operands = new ArrayList<>();
    for (Meaning argument : arguments) {
      operands.add(
          switch (argument) {
            case Argument it -> code(it);
            case Fixed it -> it.code();
            case Parameter it -> it.name();
            case Closure it when it.scope().find(it.operator()) instanceof Parameter passed ->
                passed.isPrimed() == scope.isPrimed() ? passed.name() : primedParameter();
            case Closure it -> lambda(it.operator(), it.scope(), scope);
            case LocalOperator _ -> throw new IllegalArgumentException("it is no argument");
          });
    }
    return operands;
  }

  Expr code(Argument argument) {
    if (argument.code == null) {
      argument.code = translator.translate(argument.formula, argument.scope);
    }
    return argument.code;
  }

  /// Returns the code for one use of an argument.
  private Expr use(Argument argument, boolean isPrimed) {
    if (isPrimed != argument.scope.isPrimed()) {
      if (argument.otherCode == null) {
        argument.otherCode =
            translator.translate(argument.formula, argument.scope.primed(isPrimed));
      }
      return argument.otherCode;
    }
    Expr code = code(argument);
    if (argument.isBound
        || code.cost() <= TRIVIAL_COST
        || code instanceof Path
        || code.inputs().isEmpty()
        || code.inputs().hasPrime()) { // a primed variable may change between two uses
      return code;
    } else if (argument.shared == null) {
      argument.shared = new Shared(code);
    }
    return argument.shared;
  }

  /// Binds the shared ones among some meanings around the code that uses them.
  private Expr bind(List<Meaning> meanings, Expr body) {
    Expr result = body;
    for (Meaning meaning : meanings.reversed()) {
      if (meaning instanceof Argument argument && !argument.isBound) {
        argument.isBound = true;
        if (argument.shared != null && !result.inputs().isEmpty() && !(result instanceof Path)) {
          result = translator.caches.around(argument.shared.bindIn(result));
        }
      }
    }
    return result;
  }
}
