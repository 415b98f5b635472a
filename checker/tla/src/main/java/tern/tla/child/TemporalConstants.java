package tern.tla.child;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.child.tree.TlcErrors;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.Specs;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;

/// Evaluates the constants that TLC needs to expand a temporal formula: the sets of its quantifiers
/// and the arguments of its operators. If one has a mistake, TLC often reports only that it cannot
/// handle the formula, as it does for a form that it does not support.
record TemporalConstants(ITool tool) {
  /// Throws a [FaultException] for the first such mistake in a property or a fairness condition.
  void requireValid() {
    Stream.concat(Stream.of(tool.getTemporals()), Stream.of(tool.getImpliedTemporals()))
        .forEach(it -> visit(it.pred, it.con));
  }

  private void visit(@Nullable SemanticNode node, Context bound) {
    if (node == null || level(node, bound) < LevelConstants.TemporalLevel) {
      return;
    }
    switch (node) {
      case LetInNode let -> visit(let.getBody(), bound);
      case SubstInNode it -> visit(it.getBody(), Formulas.substituted(tool, it, bound));
      case OpApplNode call -> {
        try {
          visitCall(call, bound);
        } catch (RuntimeException | StackOverflowError failure) {
          var place = List.of(TlcErrors.spot(call.getLocation()));
          throw new FaultException(TlcErrors.evaluating(failure, place));
        }
      }
      default -> {}
    }
  }

  private void visitCall(OpApplNode call, Context bound) {
    switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> visitOperator(call, bound);
      case ToolGlobals.OPCODE_bf, ToolGlobals.OPCODE_be -> visitQuantifier(call, bound);
      case ToolGlobals.OPCODE_case -> {} // TLC expands no arm
      default -> Stream.of(call.getArgs()).forEach(it -> visit(it, bound));
    }
  }

  private void visitOperator(OpApplNode call, Context bound) {
    switch (Formulas.lookup(tool, call.getOperator(), bound)) {
      case OpDefNode operator when !operator.getInRecursive() -> {
        for (var argument : call.getArgs()) {
          if (isConstant(argument, bound)) {
            var _ = tool.eval(argument, bound, TLCState.Empty);
          }
        }
        visit(operator.getBody(), Formulas.inCall(tool, operator, call, bound));
      }
      case LazyValue argument -> visit(argument.expr, argument.con);
      default -> {}
    }
  }

  /// Visits the body for each element. A set that is infinite or not constant is no mistake.
  private void visitQuantifier(OpApplNode call, Context bound) {
    if (Stream.of(call.getBdedQuantBounds())
        .allMatch(it -> isConstant(it, bound) && tool.eval(it, bound, TLCState.Empty).isFinite())) {
      var all = tool.contexts(call, bound, TLCState.Empty, TLCState.Empty, EvalControl.Clear);
      for (Context next = all.nextElement(); next != null; next = all.nextElement()) {
        visit(call.getArgs()[0], next);
      }
    }
  }

  private static boolean isConstant(SemanticNode node, Context bound) {
    return !(node instanceof OpArgNode) && level(node, bound) == LevelConstants.ConstantLevel;
  }

  private static int level(SemanticNode node, Context bound) {
    return Specs.getLevel((LevelNode) node, bound);
  }
}
