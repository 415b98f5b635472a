package tern.tla.child.patch;

import tla2sany.semantic.LevelConstants;
import tlc2.tool.liveness.LiveExprNode;
import tlc2.tool.liveness.TBPar;
import tlc2.tool.liveness.TableauNodePtrTable;
import tlc2.value.IFcnLambdaValue;
import util.Assert;

/// The [repairs][TlcPatches] of TLC's check of temporal formulas.
public final class LivenessRepairs {
  private LivenessRepairs() {}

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

  /// Issue 1523: a lookup must not grow the table of a component, since a loop is running over it.
  public static void keepSize(TableauNodePtrTable table) {}

  /// TLC's tableau ignores a negated temporal formula, so every negation is first pushed inwards.
  public static LiveExprNode positive(LiveExprNode formula) {
    return formula.pushNeg(false).simplify();
  }

  /// Issue 1515: `f[x]` is never replaced by the body of `f`, which lacks `x` and the updates.
  public static boolean isApplied(IFcnLambdaValue function) {
    return true;
  }
}
