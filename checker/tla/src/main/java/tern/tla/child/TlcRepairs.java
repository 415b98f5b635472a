package tern.tla.child;

import java.util.Arrays;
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
import tlc2.tool.liveness.LiveExprNode;
import tlc2.tool.liveness.TBPar;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueExcept;
import util.Assert;

/// Restores the meaning of TLA+ where the bundled TLC computes a wrong value. [TlcPatches] makes
/// TLC call these methods. The numbers are those of the issues in the tracker of tlaplus/tlaplus.
public final class TlcRepairs {
  private TlcRepairs() {}

  /// Issue 1145: a lazy function that becomes a sequence keeps its updates.
  public static @Nullable Value withUpdates(@Nullable Value sequence, FcnLambdaValue function) {
    if (function.excepts != null && sequence instanceof TupleValue tuple) {
      Arrays.setAll(tuple.elems, i -> function.select(IntValue.gen(i + 1)));
    }
    return sequence;
  }

  /// Issue 1302: applying an update uses it up, although other functions may share it.
  public static Value updateByCopies(FcnRcdValue function, ValueExcept[] updates) {
    Value result = function;
    for (ValueExcept update : updates) {
      result = result.takeExcept(new ValueExcept(update, update.idx));
    }
    return result;
  }

  /// Issue 726: sorting the copy of a function must not sort the keys of the original.
  public static IValue withOwnDomain(IValue copy) {
    return copy instanceof FcnRcdValue it && it.domain != null
        ? new FcnRcdValue(it.domain.clone(), it.values, it.isNormalized())
        : copy;
  }

  /// Issue 1407: `[{} -> T]` is the same set for every `T`, and `[S -> {}]` for every other `S`.
  public static boolean equalSets(boolean areEqual, SetOfFcnsValue one, Object object) {
    if (areEqual || !(object instanceof SetOfFcnsValue other)) {
      return areEqual;
    }
    if (isEmpty(one.domain) || isEmpty(other.domain)) {
      return isEmpty(one.domain) && isEmpty(other.domain);
    }
    return isEmpty(one.range) && isEmpty(other.range);
  }

  /// TLC cannot test `Nat`, `Int`, `STRING` and `Seq(S)`, none of which is empty.
  private static boolean isEmpty(Value set) {
    return !(set instanceof UserValue) && set.isEmpty();
  }

  /// Issue 725: an operator that was passed under `ENABLED` is also evaluated under it.
  public static IValue evalLambda(
      ITool tool, SemanticNode body, Context bound, TLCState state, TLCState next, int control) {
    int own = next instanceof TLCStateFun ? EvalControl.setEnabled(control) : control;
    return tool.eval(body, bound, state, next, own);
  }

  /// `TLCEval` leaves a sequence a sequence, since `EXCEPT` is wrong on its other form.
  public static Value asSequence(Value value) {
    return value instanceof FcnRcdValue it && it.intv != null && it.intv.low == 1
        ? new TupleValue(it.values)
        : value;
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

  /// Issue 604: no behaviour satisfies a set of formulas of which one is a false constant.
  public static boolean lacksFalse(boolean isConsistent, TBPar formulas) {
    for (int i = 0; isConsistent && i < formulas.size(); i++) {
      LiveExprNode it = formulas.exprAt(i);
      if (it.getLevel() == LevelConstants.ConstantLevel && !it.eval(null, null, null)) {
        return false;
      }
    }
    return isConsistent;
  }

  /// Issue 742: the number of cases of a temporal formula must not overflow.
  public static int product(int one, int other) {
    if ((long) one * other > Integer.MAX_VALUE) {
      Assert.fail("TLC cannot handle so many strong fairness conditions");
    }
    return one * other;
  }
}
