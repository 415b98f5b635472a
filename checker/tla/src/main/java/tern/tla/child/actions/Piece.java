package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.util.Context;

/// A disjunct of an action in one state. Together, the pieces of an action give the same successors
/// as the action.
///
/// @param path the calls that lead from the action to `formula`
/// @param frame the innermost conjunction around `formula`; null if there is none
public record Piece(
    NamedAction outer, SemanticNode formula, Context bound, Branch path, @Nullable Frame frame) {

  /// A conjunction whose conjunct at `index` contains the piece.
  record Frame(OpApplNode conjunction, int index, @Nullable Frame outer) {}

  public static Piece whole(NamedAction action) {
    Action formula = action.action();
    return new Piece(action, formula.pred, formula.con, Branch.START, /* frame= */ null);
  }

  /// Returns the piece that is a subformula of this one, without a further call.
  Piece part(SemanticNode part, Context inside) {
    return new Piece(outer, part, inside, path, frame);
  }

  /// Returns the piece that is the body of this quantifier, with one of its bindings.
  Piece choosing(OpApplNode exists, Context binding) {
    var body = exists.getArgs()[0];
    return new Piece(outer, body, binding, path.choosing(exists, binding, running()), frame);
  }

  /// Returns the calls that contain this piece, beginning with the next-state relation.
  List<Call> running() {
    var calls = new ArrayList<>(outer.origin().calls());
    calls.addAll(path.calls());
    return calls;
  }

  /// Returns an action that TLC can evaluate: this piece, and the conjuncts around it.
  public Action action() {
    SemanticNode all = formula;
    for (Frame at = frame; at != null; at = at.outer) {
      ExprOrOpArgNode[] conjuncts = at.conjunction.getArgs().clone();
      conjuncts[at.index] = (ExprOrOpArgNode) all;
      var operator = at.conjunction.getOperator().getName();
      all = new OpApplNode(operator, conjuncts, all.getTreeNode(), null);
    }
    return new Action(all, bound, outer.action().getOpDef());
  }
}
