package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;

/// Splits an action in one state, down to the calls that name its steps. Unlike [ActionSplitter],
/// it can enter `\E m \in inbox : Receive(m)`. TLC then evaluates each piece once, whereas
/// [Branches] would evaluate it again to find out which call has led to which successor.
public final class PieceSplitter {
  private final ITool tool;
  private final InnerActions inner;
  private final TLCState from;
  private final List<Piece> pieces = new ArrayList<>();

  private PieceSplitter(ITool tool, InnerActions inner, TLCState from) {
    this.tool = tool;
    this.inner = inner;
    this.from = from;
  }

  /// Splits an action.
  public static List<Piece> split(
      ITool tool, InnerActions inner, NamedAction action, TLCState from) {
    PieceSplitter splitter = new PieceSplitter(tool, inner, from);
    splitter.split(Piece.whole(action));
    return splitter.pieces;
  }

  private void split(Piece piece) {
    if (!inner.needsSearch(piece)) {
      pieces.add(piece);
      return;
    }
    switch (piece.formula()) {
      case LetInNode let -> split(piece.part(let.getBody(), piece.bound()));
      case LabelNode label -> split(piece.part(label.getBody(), piece.bound()));
      // The substitutions must not apply to the conjuncts of a frame.
      case SubstInNode instance when piece.frame() == null ->
          split(
              piece.part(instance.getBody(), Formulas.substituted(tool, instance, piece.bound())));
      case OpApplNode call when !Formulas.bindsPrimed(call) -> splitCall(piece, call);
      default -> pieces.add(piece);
    }
  }

  private void splitCall(Piece piece, OpApplNode call) {
    ExprOrOpArgNode[] arguments = call.getArgs();
    Context bound = piece.bound();
    switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> splitOperator(piece, call);
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> splitConjunction(piece, call);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> {
        for (ExprOrOpArgNode disjunct : arguments) {
          split(piece.part(disjunct, bound));
        }
      }
      case ToolGlobals.OPCODE_be -> {
        IContextEnumerator all =
            tool.contexts(call, bound, from, TLCState.Empty, EvalControl.Clear);
        for (Context next = all.nextElement(); next != null; next = all.nextElement()) {
          split(inner.keepsChoices() ? piece.choosing(call, next) : piece.part(arguments[0], next));
        }
      }
      case ToolGlobals.OPCODE_ite -> splitIf(piece, arguments[0], arguments[1], arguments[2]);
      case ToolGlobals.OPCODE_case -> splitCase(piece, arguments);
      default -> pieces.add(piece);
    }
  }

  private void splitIf(
      Piece piece, SemanticNode condition, SemanticNode then, SemanticNode otherwise) {
    BoolValue truth = truthInState(condition, piece.bound());
    if (truth == null) {
      pieces.add(piece);
    } else {
      split(piece.part(truth.getVal() ? then : otherwise, piece.bound()));
    }
  }

  /// Enters the first arm whose condition is true, as TLC does.
  private void splitCase(Piece piece, ExprOrOpArgNode[] arms) {
    for (ExprOrOpArgNode arm : arms) {
      ExprOrOpArgNode condition = ((OpApplNode) arm).getArgs()[0]; // null for OTHER
      BoolValue truth =
          condition == null ? BoolValue.ValTrue : truthInState(condition, piece.bound());
      if (truth == null) {
        break;
      } else if (truth.getVal()) {
        split(piece.part(((OpApplNode) arm).getArgs()[1], piece.bound()));
        return;
      }
    }
    pieces.add(piece);
  }

  private void splitOperator(Piece piece, OpApplNode call) {
    if (!(Formulas.lookup(tool, call.getOperator(), piece.bound()) instanceof OpDefNode operator)
        || !Formulas.isAction(operator)
        || operator.getBody() == null
        || operator.getInRecursive()) {
      pieces.add(piece);
      return;
    }
    var path = piece.path().calling(Call.of(operator, call, piece.bound()));
    Context inside = Formulas.inCall(tool, operator, call, piece.bound());
    split(new Piece(piece.outer(), operator.getBody(), inside, path, piece.frame()));
  }

  /// Enters the only conjunct that needs a search, as in `Next == (A \/ B) /\ history' = ...`.
  private void splitConjunction(Piece piece, OpApplNode call) {
    ExprOrOpArgNode[] conjuncts = call.getArgs();
    int[] calling =
        IntStream.range(0, conjuncts.length)
            .filter(i -> inner.needsSearch(piece, conjuncts[i]))
            .toArray();
    if (calling.length != 1) {
      pieces.add(piece);
      return;
    }
    int before = pieces.size();
    try {
      splitConjunct(piece, call, calling[0]);
    } catch (RuntimeException | StackOverflowError ignored) {
      // An earlier conjunct that is an action may guard this one. If not, TLC repeats the error.
      pieces.subList(before, pieces.size()).clear();
      pieces.add(piece);
    }
  }

  private void splitConjunct(Piece piece, OpApplNode call, int index) {
    ExprOrOpArgNode[] conjuncts = call.getArgs();
    for (int i = 0; i < index; i++) {
      if (isFalseGuard(conjuncts[i], piece.bound())) {
        return;
      }
    }
    var path = piece.path().settled(piece.outer().name());
    var frame = conjuncts.length == 1 ? piece.frame() : new Piece.Frame(call, index, piece.frame());
    split(new Piece(piece.outer(), conjuncts[index], piece.bound(), path, frame));
  }

  private boolean isFalseGuard(SemanticNode conjunct, Context bound) {
    BoolValue truth = truthInState(conjunct, bound);
    return truth != null && !truth.getVal();
  }

  /// Evaluates a condition. Returns null if it depends on the next state, or is not a Boolean.
  private @Nullable BoolValue truthInState(SemanticNode condition, Context bound) {
    return !Formulas.isAction(condition)
            && tool.eval(condition, bound, from) instanceof BoolValue truth
        ? truth
        : null;
  }
}
