package tern.tla.child.export;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.formula.Formula;
import tern.tla.formula.Formula.Binder;
import tern.tla.formula.Formula.Bound;
import tern.tla.formula.Formula.Substitution;
import tern.tla.formula.Primitive;
import tern.tla.formula.Symbol;
import tla2sany.semantic.APSubstInNode;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;

/// Turns SANY's expressions into formulas.
final class Expressions {
  final Literals literals;
  final Symbols symbols;
  private final IdentityHashMap<Formula, SemanticNode> sources = new IdentityHashMap<>();

  Expressions(Tool tool, Literals literals) {
    this.literals = literals;
    this.symbols = new Symbols(tool, literals, this::of);
  }

  /// Returns an expression with the bindings of one of TLC's contexts. They become substitutions,
  /// since TLC also applies them to the `LET` definitions that it has passed on its way.
  Formula of(SemanticNode node, Context context) {
    var names = new LinkedHashSet<SymbolNode>();
    // TLC lists the names of a context only to a test, which never succeeds here.
    var _ =
        context.lookupName(name -> {
          if (name != null) {
            names.add(name);
          }
          return false;
        });
    var bindings = new ArrayList<Substitution>();
    for (SymbolNode name : names) {
      Formula meaning =
          switch (context.lookup(name)) {
            case LazyValue argument -> of(argument.expr, argument.con);
            case SymbolNode operator -> operator(operator);
            case Object value -> literals.of(value);
          };
      bindings.add(new Substitution(symbols.of(name), meaning));
    }
    return bindings.isEmpty() ? of(node) : new Formula.Instance(bindings, of(node));
  }

  Formula of(SemanticNode node) {
    Formula formula = convert(node);
    if (!(node instanceof LabelNode)) {
      sources.put(formula, node);
    }
    return formula;
  }

  /// Returns the expression from which a formula was made; null if it is only a part of one.
  @Nullable SemanticNode sourceOf(Formula formula) {
    return sources.get(formula);
  }

  private Formula convert(SemanticNode node) {
    return switch (node) {
      case OpApplNode call when call.getOperator().getKind() == ASTConstants.BuiltInKind ->
          builtIn(call);
      case OpApplNode call -> call(call.getOperator(), all(call.getArgs()));
      case OpArgNode it -> operator(it.getOp());
      case NumeralNode it when it.useVal() -> new Formula.Numeral(it.val());
      case StringNode it -> literals.text(it.getRep());
      case AtNode _ -> new Formula.OldValue();
      case LabelNode it -> of(it.getBody());
      case LetInNode it -> let(it);
      case SubstInNode it -> instance(it.getSubsts(), it.getBody());
      case APSubstInNode it -> instance(it.getSubsts(), it.getBody());
      default -> new Formula.ForTlc("the expression at " + node.getLocation());
    };
  }

  List<Formula> all(SemanticNode[] nodes) {
    var formulas = new ArrayList<Formula>();
    for (SemanticNode node : nodes) {
      formulas.add(of(node));
    }
    return formulas;
  }

  Formula call(SymbolNode name, List<Formula> arguments) {
    return inScope(name, new Formula.Call(symbols.of(name), arguments, name.getName().toString()));
  }

  private Formula operator(SymbolNode name) {
    return inScope(name, new Formula.Operator(symbols.of(name)));
  }

  /// Defines a `LAMBDA` at the place of its use, where its free names are bound.
  private Formula inScope(SymbolNode name, Formula use) {
    return name instanceof OpDefNode lambda
            && name.getName().equals("LAMBDA")
            && symbols.hasOwnBody(lambda)
        ? new Formula.Let(List.of(symbols.definition(lambda)), use)
        : use;
  }

  private Formula let(LetInNode let) {
    var definitions =
        Stream.of(let.getLets()).filter(symbols::hasOwnBody).map(symbols::definition).toList();
    return new Formula.Let(definitions, of(let.getBody()));
  }

  private Formula instance(Subst[] substs, SemanticNode body) {
    var substitutions = new ArrayList<Substitution>();
    for (Subst subst : substs) {
      substitutions.add(new Substitution(symbols.of(subst.getOp()), of(subst.getExpr())));
    }
    return substitutions.isEmpty() ? of(body) : new Formula.Instance(substitutions, of(body));
  }

  private Formula builtIn(OpApplNode call) {
    SemanticNode[] operands = call.getArgs();
    String name = call.getOperator().getName().toString();
    return switch (name) {
      case "TRUE", "FALSE" -> new Formula.Truth(name.equals("TRUE"));
      case "$Nop" -> of(operands[0]);
      case "$IfThenElse" -> new Formula.If(of(operands[0]), of(operands[1]), of(operands[2]));
      case "$Case" -> arms(operands, 0);
      case "$Except" -> except(operands);
      case "$RcdConstructor" -> fields(Primitive.RECORD, operands);
      case "$SetOfRcds" -> fields(Primitive.RECORD_SET, operands);
      case "$BoundedExists" -> binding(Binder.EXISTS, call);
      case "$BoundedForall" -> binding(Binder.FOR_ALL, call);
      case "$BoundedChoose" -> binding(Binder.CHOOSE, call);
      case "$SubsetOf" -> binding(Binder.FILTER, call);
      case "$SetOfAll" -> binding(Binder.IMAGE, call);
      case "$FcnConstructor" -> binding(Binder.FUNCTION, call);
      case "$RecursiveFcnSpec" -> function(symbols.of(call.getUnbdedQuantSymbols()[0]), call);
      case "$NonRecursiveFcnSpec" -> function(new Symbol.Local(0, /* isVariable= */ false), call);
      case "$UnboundedChoose" -> new Formula.ForTlc("an unbounded CHOOSE");
      case "$UnboundedExists", "$UnboundedForall" -> new Formula.ForTlc("an unbounded quantifier");
      default -> {
        var primitive = Primitives.ofBuiltIn(name);
        yield primitive != null
            ? primitive.of(all(operands))
            : new Formula.ForTlc("the operator " + name.replace("$", ""));
      }
    };
  }

  private Formula arms(SemanticNode[] arms, int first) {
    @Nullable SemanticNode condition = parts(arms[first])[0]; // null for OTHER
    Formula result = of(parts(arms[first])[1]);
    return condition == null
        ? result
        : new Formula.If(
            of(condition), result, first + 1 < arms.length ? arms(arms, first + 1) : null);
  }

  private Formula except(SemanticNode[] operands) {
    Formula function = of(operands[0]);
    for (int i = 1; i < operands.length; i++) {
      SemanticNode[] update = parts(operands[i]);
      function = new Formula.Except(function, all(parts(update[0])), of(update[1]));
    }
    return function;
  }

  private Formula fields(Primitive constructor, SemanticNode[] pairs) {
    return constructor.of(Stream.of(pairs).flatMap(it -> all(parts(it)).stream()).toList());
  }

  private static SemanticNode[] parts(SemanticNode pairOrPath) {
    return ((OpApplNode) pairOrPath).getArgs();
  }

  private Formula binding(Binder binder, OpApplNode call) {
    return new Formula.Binding(binder, bounds(call), of(call.getArgs()[0]));
  }

  private Formula function(Symbol self, OpApplNode call) {
    return new Formula.RecursiveFunction(self, bounds(call), of(call.getArgs()[0]));
  }

  private List<Bound> bounds(OpApplNode call) {
    var bounds = new ArrayList<Bound>();
    for (int i = 0; i < call.getBdedQuantBounds().length; i++) {
      Formula set = of(call.getBdedQuantBounds()[i]);
      List<Symbol> names = symbols.all(call.getBdedQuantSymbolLists()[i]);
      if (call.isBdedQuantATuple()[i]) {
        bounds.add(new Bound(names, /* isTuple= */ true, set));
      } else {
        names.forEach(it -> bounds.add(new Bound(List.of(it), /* isTuple= */ false, set)));
      }
    }
    return bounds;
  }
}
