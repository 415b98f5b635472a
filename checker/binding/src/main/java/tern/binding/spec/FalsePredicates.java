package tern.binding.spec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.SpecState;
import tern.tla.eval.Evaluator;
import tern.tla.eval.value.Undefined;

/// Finds the invariants and constraints that are false in a state, for one [SpecWorker]. TLC takes
/// only the predicates that the evaluator cannot.
final class FalsePredicates {
  private final NumberedSpec spec;
  private final Evaluator evaluator;

  // The results for the state that was tested last, since a search asks for each predicate in turn.
  private final BitSet falses = new BitSet();
  private final List<String> leftToTlc = new ArrayList<>();
  private final int[] tested;
  private boolean hasTested;

  FalsePredicates(NumberedSpec spec, Evaluator evaluator) {
    this.spec = spec;
    this.evaluator = evaluator;
    this.tested = new int[spec.width()];
  }

  /// Returns the indices of the false predicates, which are valid until the next call.
  ///
  /// @param beforeTlc runs before TLC is asked
  BitSet in(int[] state, Runnable beforeTlc) {
    if (!hasTested || !Arrays.equals(state, tested)) {
      var cause = testOwn(state);
      if (cause == null) {
        spec.share().predicates.addOwn();
      } else {
        spec.share().predicates.add(cause);
        beforeTlc.run();
        testAll(state);
      }
      System.arraycopy(state, 0, tested, 0, tested.length);
      hasTested = true;
    }
    return falses;
  }

  /// Whether TLC had no part in the last result.
  boolean wereOwn() {
    return leftToTlc.isEmpty();
  }

  /// Whether a state is within the constraints. Spares the invariants if it can.
  boolean isWithinConstraints(int[] state) {
    try {
      return isWithinByEvaluator(state);
    } catch (Undefined _) {
      testAll(state);
      return !falses.intersects(spec.constraints);
    }
  }

  /// Like [#isWithinConstraints], but throws [Undefined] instead of asking TLC.
  boolean isWithinByEvaluator(int[] state) {
    var constraints = spec.constraints;
    for (int i = constraints.nextSetBit(0); i >= 0; i = constraints.nextSetBit(i + 1)) {
      if (!evaluator.holds(spec.predicateCodes.get(i), state)) {
        return false;
      }
    }
    return true;
  }

  /// Has TLC evaluate what the evaluator cannot in several states, with few requests.
  void prefetch(List<int[]> states) {
    var byNames = new LinkedHashMap<List<String>, List<SpecState>>();
    for (int[] state : states) {
      if (testOwn(state) != null) {
        byNames
            .computeIfAbsent(List.copyOf(leftToTlc), _ -> new ArrayList<>())
            .add(spec.state(state));
      }
    }
    byNames.forEach((names, those) -> spec.tlc.predicates(names).prefetch(those));
  }

  private void testAll(int[] state) {
    if (testOwn(state) != null) {
      for (var name : spec.tlc.predicates(List.copyOf(leftToTlc)).falseIn(spec.state(state))) {
        falses.set(spec.predicates().indexOf(name));
      }
    }
  }

  /// Evaluates each predicate that the evaluator can. Returns the first reason why it cannot, or
  /// null.
  private @Nullable Undefined testOwn(int[] state) {
    hasTested = false;
    falses.clear();
    leftToTlc.clear();
    Undefined first = null;
    for (int i = 0; i < spec.predicateCodes.size(); i++) {
      try {
        if (!evaluator.holds(spec.predicateCodes.get(i), state)) {
          falses.set(i);
        }
      } catch (Undefined cause) {
        first = first == null ? cause : first;
        leftToTlc.add(spec.predicates().get(i));
      }
    }
    return first;
  }
}
