package tern.tla.eval;

import tern.tla.eval.code.Chooser;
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
    return search(new Step[] {spec.init}, 0, 1, begin(new int[spec.width()]));
  }

  /// Returns the steps from a state, in the order of the next-state relation.
  public Successors successors(int[] state) {
    return search(spec.actions, 0, spec.actions.length, begin(state));
  }

  /// Returns the steps of [one part][TranslatedSpec#actionCount] of the relation.
  public Successors successors(int[] state, int action) {
    return search(spec.actions, action, action + 1, begin(state));
  }

  /// Offers the steps of one part to a chooser, until it accepts one. Meanwhile the chooser must
  /// not use this evaluator.
  public void choose(int[] state, int action, Chooser chooser) {
    var _ =
        search(
            spec.actions,
            action,
            action + 1,
            frame.beginSearch(state, chooser, /* itsRoutes= */ null));
  }

  /// Returns the steps from a state, once for each route to them, and records these routes.
  public Successors successors(int[] state, Routes routes) {
    Env env = frame.beginSearch(state, /* itsChooser= */ null, routes);
    try {
      for (int i = 0; i < spec.actions.length; i++) {
        var _ = routes.takeAlternative(i, spec.actions[i], env);
      }
    } catch (ArithmeticException | StackOverflowError failure) {
      throw undefined(failure);
    }
    return frame.found();
  }

  private Env begin(int[] state) {
    return frame.beginSearch(state, /* itsChooser= */ null, /* itsRoutes= */ null);
  }

  private Successors search(Step[] actions, int from, int to, Env env) {
    try {
      for (int i = from; i < to; i++) {
        var _ = actions[i].run(env);
      }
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

  private static Undefined undefined(Throwable failure) {
    return new Undefined(failure instanceof ArithmeticException ? "an overflow" : "deep recursion");
  }
}
