package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.List;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/// Predicts the pieces into which TLC splits an action. TLC splits at `\/`, at `\E` over constant
/// sets, and inside every operator whose arguments are constant.
record ActionFragments(ITool tool) {

  /// Returns the formula of each piece, in TLC's order.
  static List<SemanticNode> of(ITool tool, Action action) {
    return new ActionFragments(tool).of(action.pred, action.con);
  }

  private List<SemanticNode> of(SemanticNode node, Context bound) {
    try {
      return switch (node) {
        case LetInNode let -> of(let.getBody(), bound);
        case LabelNode label -> of(label.getBody(), bound);
        case SubstInNode instance when instance.getSubsts().length == 0 ->
            of(instance.getBody(), bound);
        case OpApplNode call -> ofCall(call, bound);
        default -> List.of(node);
      };
    } catch (RuntimeException | StackOverflowError ignored) {
      // A set or an argument depends on the state, or the operator is recursive.
      return List.of(node);
    }
  }

  private List<SemanticNode> ofCall(OpApplNode call, Context bound) {
    List<SemanticNode> pieces = new ArrayList<>();
    switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> pieces.addAll(ofOperator(call, bound));
      case ToolGlobals.OPCODE_be -> {
        IContextEnumerator all =
            tool.contexts(call, bound, TLCState.Empty, TLCState.Empty, EvalControl.Clear);
        for (Context next = all.nextElement(); next != null; next = all.nextElement()) {
          pieces.addAll(of(call.getArgs()[0], next));
        }
      }
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> {
        for (ExprOrOpArgNode disjunct : call.getArgs()) {
          pieces.addAll(of(disjunct, bound));
        }
      }
      default -> pieces.add(call);
    }
    return pieces;
  }

  private List<SemanticNode> ofOperator(OpApplNode call, Context bound) {
    if (!(Formulas.lookup(tool, call.getOperator(), bound) instanceof OpDefNode operator)) {
      return List.of(call);
    }
    Context inside = bound;
    ExprOrOpArgNode[] arguments = call.getArgs();
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i].getLevel() != LevelConstants.ConstantLevel) {
        return List.of(call);
      }
      inside = inside.cons(operator.getParams()[i], tool.eval(arguments[i], bound, TLCState.Empty));
    }
    return of(operator.getBody(), inside);
  }
}
