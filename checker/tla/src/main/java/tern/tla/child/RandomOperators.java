package tern.tla.child;

import java.util.List;
import tern.tla.child.tree.SpecTree;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.value.RandomEnumerableValues;

/// The operators of the standard modules whose results TLC draws at random.
final class RandomOperators {
  static final List<String> NAMES =
      List.of("RandomElement", "RandomSubset", "RandomSetOfSubsets", "RandomSubsetSet");

  private final boolean occurInSteps;

  RandomOperators(ITool tool) {
    var tree = SpecTree.ofSteps(tool);
    this.occurInSteps = NAMES.stream().flatMap(tree::usesOfNative).findAny().isPresent();
  }

  /// Makes this thread's next results depend only on `state` and `seed`. With one seed, the state
  /// then has the same steps each time, so that a trace can be drawn and replayed.
  void seedWith(TLCState state, long seed) {
    if (occurInSteps) {
      RandomEnumerableValues.get().setSeed(state.fingerPrint() ^ seed);
    }
  }
}
