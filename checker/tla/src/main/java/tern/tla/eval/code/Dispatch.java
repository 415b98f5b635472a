package tern.tla.eval.code;

import java.util.ArrayList;
import java.util.List;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.Val;

/// Runs a list of actions, but skips those whose first guard is known to be false. The guards that
/// read only one variable, such as `pc`, are decided together, by one memo on that variable.
final class Dispatch extends Step {
  /// The most actions of one instance, since a set of them must be an integer.
  private static final int MAX_ACTIONS = Integer.SIZE - 1;

  /// The fewest guards for which a lookup is faster than testing each.
  private static final int MIN_GUARDS = 3;

  private final Step[] actions;

  /// For each variable with enough guards, the set of the actions that it rules out.
  private final Expr[] exclusions;

  private Dispatch(List<Step> actions, List<Path.Variable> variables, Caches caches) {
    this.actions = actions.toArray(new Step[0]);
    List<Expr> guards = actions.stream().map(Step::firstGuard).toList();
    List<Expr> found = new ArrayList<>();
    for (Path.Variable variable : variables) {
      List<Expr> own = new ArrayList<>();
      int count = 0;
      for (Expr guard : guards) {
        boolean isOwn = guard.inputs().areWithin(variable);
        own.add(isOwn ? guard : Constant.TRUE);
        count += isOwn ? 1 : 0;
      }
      if (count >= MIN_GUARDS) {
        found.add(caches.around(new FalseGuards(variable, Expr.array(own))));
      }
    }
    this.exclusions = Expr.array(found);
  }

  /// Returns steps that together run all these actions, in order.
  static Step[] of(List<Step> actions, List<Path.Variable> variables, Caches caches) {
    List<Step> blocks = new ArrayList<>();
    for (int from = 0; from < actions.size(); from += MAX_ACTIONS) {
      int to = Math.min(from + MAX_ACTIONS, actions.size());
      blocks.add(new Dispatch(actions.subList(from, to), variables, caches));
    }
    return blocks.toArray(new Step[0]);
  }

  @Override
  public boolean run(Env env) {
    int left = (1 << actions.length) - 1;
    for (Expr exclusion : exclusions) {
      left &= ~exclusion.eval(env).integer();
    }
    boolean isFound = false;
    for (; left != 0; left &= left - 1) {
      isFound |= actions[Integer.numberOfTrailingZeros(left)].run(env);
    }
    return isFound;
  }

  /// The positions of the false ones among some guards, as the bits of an integer.
  private static final class FalseGuards extends Expr {
    FalseGuards(Path.Variable variable, Expr[] guards) {
      super(LOOP, variable.inputs(), guards);
    }

    @Override
    public Val eval(Env env) {
      int bits = 0;
      for (int i = 0; i < parts.length; i++) {
        bits |= parts[i].test(env) ? 0 : 1 << i;
      }
      return Atom.of(bits);
    }
  }
}
