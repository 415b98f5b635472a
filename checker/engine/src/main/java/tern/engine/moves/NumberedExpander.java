package tern.engine.moves;

import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tern.engine.store.VectorTree;
import tern.engine.system.NumberedMachine;
import tern.engine.system.NumberedMachine.StateTest;
import tern.engine.system.NumberedMachine.StepTest;
import tern.engine.system.NumberedSteps;

/// Evaluates the steps and properties of a [NumberedMachine] for an [Expander]. Not thread-safe.
final class NumberedExpander<S> {
  /// The facts of the only node, which has no work of its own.
  static final NodeFacts FACTS =
      new NodeFacts(
          new BitSet(),
          /* quiet= */ true,
          /* down= */ false,
          /* settled= */ true,
          /* heldUp= */ false,
          /* views= */ new int[0],
          /* thrown= */ List.of());

  private final NumberedStates<S, ?> states;
  private final NumberedMachine.Worker worker;
  private final NumberedStates<S, ?>.Classifier classifier;
  private final VectorTree tree;

  // The vectors of the current state and of the successor that is being visited.
  private final int[] state;
  private int[] successor;

  NumberedExpander(NumberedStates<S, ?> states, VectorTree tree) {
    this.states = states;
    this.worker = states.machine.worker();
    this.classifier = states.new Classifier(worker);
    this.tree = tree;
    this.state = new int[states.machine.width()];
    this.successor = state;
  }

  void expect(int[][] batch, int count) {
    worker.expect(batch, count);
  }

  /// Makes the state whose vector begins `cells` the current one.
  void load(int[] cells) {
    System.arraycopy(cells, 0, state, 0, state.length);
  }

  boolean isOutside() {
    return !worker.isWithinBounds(state);
  }

  NumberedSteps steps() {
    return worker.steps(state);
  }

  /// Calls `visitor` with each of the [#steps].
  ///
  /// @param cells the current state, with its inner cells
  /// @param next a copy of `cells`, which holds each successor in turn
  void visit(NumberedSteps steps, int[] cells, int[] next, Expander.Visitor visitor) {
    for (int step = 0; step < steps.count(); step++) {
      successor = steps.state(step);
      long changed = 0;
      for (int place = 0; place < state.length; place++) {
        if (successor[place] != state[place]) {
          next[place] = successor[place];
          changed |= tree.ancestors(place);
        }
      }
      visitor.step(steps.event(step), /* fair= */ true, next, changed);
      System.arraycopy(cells, 0, next, 0, next.length);
    }
  }

  /// Returns the class of the successor that is being visited.
  int successorClass() {
    return classifier.classOf(successor);
  }

  /// Tests the current state, which is built only for a test that the machine does not know.
  boolean test(Predicate<S> test) {
    return test instanceof StateTest<S> known
        ? worker.holds(known.index(), state)
        : test.test(states.state(state));
  }

  /// Tests the step that is being visited.
  boolean testStep(BiPredicate<S, S> test) {
    return test instanceof StepTest<S> known
        ? worker.holds(known.index(), state, successor)
        : test.test(states.state(state), states.state(successor));
  }
}
