package tern.tla.eval;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import tern.tla.eval.code.Chooser;
import tern.tla.eval.code.Conditions;
import tern.tla.eval.code.Env;
import tern.tla.eval.code.Frame;
import tern.tla.eval.code.Routes;
import tern.tla.eval.code.Step;
import tern.tla.eval.code.Successors;
import tern.tla.eval.value.Undefined;

/// Evaluates a [TranslatedSpec] on one thread.
///
/// Each method throws [Undefined] if TLC must answer instead, and a `CancellationException` soon
/// after the thread is interrupted. The [Successors] of a call are valid until the next search.
public final class Evaluator {
  private final TranslatedSpec spec;
  private final Frame frame;

  Evaluator(TranslatedSpec spec, Frame frame) {
    this.spec = spec;
    this.frame = frame;
  }

  public Successors initialStates() {
    return search(spec.init, begin(new int[spec.width()]));
  }

  /// Returns the steps from a state, in the order of the next-state relation.
  public Successors successors(int[] state) {
    return successors(state, /* routes= */ null);
  }

  /// Returns the steps of [one part][TranslatedSpec#actionCount] of the relation.
  public Successors successors(int[] state, int action) {
    return search(spec.actions[action], begin(state));
  }

  /// Offers the steps of one part to a chooser, until it accepts one. Meanwhile the chooser must
  /// not use this evaluator.
  public void choose(int[] state, int action, Chooser chooser) {
    var _ = search(spec.actions[action], frame.beginSearch(state, chooser, /* itsRoutes= */ null));
  }

  /// Returns the steps from a state. With `routes`, a step occurs once for each route to it, and
  /// these routes are recorded.
  public Successors successors(int[] state, @Nullable Routes routes) {
    Env env = frame.beginSearch(state, /* itsChooser= */ null, routes);
    try {
      BitSet candidates = spec.preconditions.test(env);
      for (int i = candidates.nextSetBit(0); i >= 0; i = candidates.nextSetBit(i + 1)) {
        var _ = frame.take(i, spec.actions[i], env);
      }
    } catch (ArithmeticException | StackOverflowError failure) {
      throw undefined(failure);
    }
    return frame.found();
  }

  private Env begin(int[] state) {
    return frame.beginSearch(state, /* itsChooser= */ null, /* itsRoutes= */ null);
  }

  private Successors search(Step step, Env env) {
    try {
      var _ = step.run(env);
    } catch (ArithmeticException | StackOverflowError failure) {
      throw undefined(failure);
    }
    return frame.found();
  }

  public boolean holds(Code predicate, int[] state) {
    return test(predicate, frame.enter(state));
  }

  /// Tests a predicate, but gives up after about so many iterations and calls.
  public boolean holdsWithin(long work, Code predicate, int[] state) {
    frame.limitWork(work);
    try {
      return holds(predicate, state);
    } finally {
      frame.limitWork(Long.MAX_VALUE);
    }
  }

  public boolean holds(Code action, int[] from, int[] to) {
    return test(action, frame.enter(from, to));
  }

  private static BitSet test(Conditions formulas, Env env) {
    try {
      return formulas.test(env);
    } catch (ArithmeticException | StackOverflowError failure) {
      throw undefined(failure);
    }
  }

  private static boolean test(Code formula, Env env) {
    try {
      return formula.expr.test(env);
    } catch (ArithmeticException | StackOverflowError failure) {
      throw undefined(failure);
    }
  }

  /// Returns the number of a state function's value.
  public int value(Code function, int[] state) {
    try {
      return function.expr.number(frame.enter(state));
    } catch (ArithmeticException | StackOverflowError failure) {
      throw undefined(failure);
    }
  }

  /// Returns the positions of those among some predicates that hold in a state.
  public BitSet truths(Conditions predicates, int[] state) {
    return test(predicates, frame.enter(state));
  }

  /// Returns the positions of those among some actions that allow a step.
  public BitSet truths(Conditions actions, int[] from, int[] to) {
    return test(actions, frame.enter(from, to));
  }

  private static Undefined undefined(Throwable failure) {
    return new Undefined(failure instanceof ArithmeticException ? "an overflow" : "deep recursion");
  }
}
