package tern.tla.child.patch;

import org.jspecify.annotations.Nullable;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateFun;
import tlc2.tool.ToolGlobals;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.Value;
import util.Assert;

/// The [repairs][TlcPatches] of the way that TLC evaluates formulas and actions.
public final class EvaluationRepairs {
  private static final SymbolNode PRIMED_AT = new OpDefNode(ToolGlobals.EXCEPT_AT.getName());

  private EvaluationRepairs() {}

  /// Issue 725: an operator that was passed under `ENABLED` is also evaluated under it.
  public static IValue evalLambda(
      ITool tool, SemanticNode body, Context bound, TLCState state, TLCState next, int control) {
    int own = next instanceof TLCStateFun ? EvalControl.setEnabled(control) : control;
    return tool.eval(body, bound, state, next, own);
  }

  /// Issue 798: an argument is not cached if a parameter in it stands for a variable that TLC is
  /// still choosing.
  public static void cacheIfFixed(LazyValue argument, Value value, int control) {
    int fixed =
        EvalControl.isInit(control) ? LevelConstants.ConstantLevel : LevelConstants.VariableLevel;
    if (isWithin(fixed, (LevelNode) argument.expr, argument.con)) {
      argument.setValue(value);
    }
  }

  /// Evaluates the `v` of `<<A>>_v` in either state of a step. Without a next state, TLC ignores
  /// the cached arguments, which belong to the first state.
  public static IValue subscript(
      Tool tool, SemanticNode formula, Context bound, TLCState state, CostModel costs) {
    return tool.eval(formula, bound, state, null, EvalControl.Clear, costs);
  }

  /// Does for `ENABLED UNCHANGED v` what [#subscript] does.
  public static Value unchanged(
      Tool tool,
      SemanticNode formula,
      Context bound,
      TLCState state,
      TLCState next,
      int control,
      CostModel costs) {
    return tool.eval(
        formula, bound, state, EvalControl.isPrimed(control) ? null : next, control, costs);
  }

  /// `a * b` has the level of its operands. TLC's own `Naturals` defines it as a constant, so TLC
  /// would cache its value.
  public static int weight(int weight, OpDefNode operator) {
    var source = operator.getSource();
    boolean isProduct =
        source.getName().toString().equals("*") && source.getLocation().source().equals("Naturals");
    return isProduct ? 1 : weight;
  }

  /// Whether a formula has at most a level, given the arguments for its parameters.
  private static boolean isWithin(int level, LevelNode formula, Context bound) {
    if (formula.getLevel() > level) {
      return false;
    } else if (formula.levelParams.isEmpty()) { // spares the iterator
      return true;
    }
    for (SymbolNode parameter : formula.levelParams) {
      Object meaning = bound.lookup(parameter);
      if (meaning instanceof LazyValue it) {
        boolean isCached = it.getValue() != null && !it.isUncachable();
        if (!isCached && !isWithin(level, (LevelNode) it.expr, it.con)) {
          return false;
        }
      } else if (meaning instanceof OpDefNode it && it.getLevel() > level) {
        return false;
      }
    }
    return true;
  }

  /// Issue 1515: TLC may replace the conjunct `f[x]` by the body of `f` only if `f` has no updates.
  public static boolean isItsBody(Object function) {
    return function instanceof FcnLambdaValue it && it.excepts == null;
  }

  /// Issue 1532: in an action, the body must also be an action. Any other body belongs to the state
  /// that the function has captured, which differs in `f'[x]`.
  public static boolean isItsAction(Object function) {
    return function instanceof FcnLambdaValue it
        && isItsBody(it)
        && !isWithin(LevelConstants.VariableLevel, (LevelNode) it.body, it.con);
  }

  /// Binds a name, and marks the value of `@` if the whole `EXCEPT` is primed. Under a prime, TLC
  /// has no next state.
  @SuppressWarnings("ReferenceEquality") // as in a Context
  public static Context bind(
      Context bound, SymbolNode name, Object value, @Nullable TLCState next) {
    boolean isPrimed = next == null && name == ToolGlobals.EXCEPT_AT;
    return (isPrimed ? bound.cons(PRIMED_AT, value) : bound).cons(name, value);
  }

  /// Issue 1521: refuses a prime between an `EXCEPT` and its `@`, which TLC would ignore.
  @SuppressWarnings("ReferenceEquality") // the mark belongs to one binding
  public static Object oldValue(
      Context bound, SymbolNode name, SemanticNode at, @Nullable TLCState next) {
    Object value = bound.lookup(name);
    if (next == null
        && bound.lookup(PRIMED_AT) != value
        && !isWithin(LevelConstants.ConstantLevel, (LevelNode) at, bound)) {
      Assert.fail("TLC cannot prime the @ of an EXCEPT. Write out the value that it stands for.");
    }
    return value;
  }
}
