package tern.checker.tlc.child;

import java.util.stream.Stream;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.ITool;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/// Queries on the formulas in TLC's semantic tree.
final class Formulas {
  private Formulas() {}

  /// Returns the bindings `bound`, extended by the substitutions of an `INSTANCE`.
  static Context substituted(ITool tool, SubstInNode instance, Context bound) {
    Context inside = bound;
    for (Subst subst : instance.getSubsts()) {
      Object value = tool.getVal(subst.getExpr(), bound, /* cachable= */ false);
      inside = inside.cons(subst.getOp(), value);
    }
    return inside;
  }

  /// Returns the value or the operator's definition that a name denotes in the context `bound`.
  static Object lookup(ITool tool, SymbolNode name, Context bound) {
    return tool.lookup(name, bound, /* cutoff= */ false);
  }

  /// Returns the bindings in the body of an operator: `bound`, and the arguments of `call`.
  static Context inCall(ITool tool, OpDefNode operator, OpApplNode call, Context bound) {
    return tool.getOpContext(operator, call.getArgs(), bound, /* cachable= */ true);
  }

  /// Whether `call` binds a name to, or compares with, a value that differs between successors.
  static boolean bindsPrimed(OpApplNode call) {
    return switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> Stream.of(call.getArgs()).anyMatch(Formulas::isAction);
      case ToolGlobals.OPCODE_be ->
          Stream.of(call.getBdedQuantBounds()).anyMatch(Formulas::isAction);
      case ToolGlobals.OPCODE_eq -> isAction(call.getArgs()[1]);
      default -> false;
    };
  }

  /// Whether a formula or an operator has primed variables, but is not temporal.
  static boolean isAction(SemanticNode node) {
    return node instanceof LevelNode leveled && leveled.getLevel() == LevelConstants.ActionLevel;
  }
}
