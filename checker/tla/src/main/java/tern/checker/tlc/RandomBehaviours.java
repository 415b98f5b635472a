package tern.checker.tlc;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Draws the behaviours of [SpecService#simulate]. They grow together, one step at a time, so that
/// TLC can expand their last states in parallel.
final class RandomBehaviours {
  private final SpecService spec;
  private final int maxLength;
  private final SplittableRandom random;

  RandomBehaviours(SpecService spec, int maxLength, long seed) {
    this.spec = spec;
    this.maxLength = maxLength;
    this.random = new SplittableRandom(seed);
  }

  List<List<TraceStep>> generate(int count) {
    var starts =
        spec.initialStates().stream().map(state -> new TraceStep(ActionCall.INIT, state)).toList();
    var behaviours = Stream.<List<TraceStep>>generate(ArrayList::new).limit(count).toList();
    var unfinished = extend(behaviours, Collections.nCopies(count, starts));
    while (!unfinished.isEmpty()) {
      var lastStates = unfinished.stream().map(it -> it.getLast().state()).toList();
      unfinished = extend(unfinished, spec.expand(lastStates));
    }
    return behaviours;
  }

  /// Adds a random step to each behaviour that has one, and returns those that may grow further.
  ///
  /// @param choices the possible next steps of each behaviour
  private List<List<TraceStep>> extend(
      List<List<TraceStep>> behaviours, List<List<TraceStep>> choices) {
    var unfinished = new ArrayList<List<TraceStep>>();
    for (int i = 0; i < behaviours.size(); i++) {
      var behaviour = behaviours.get(i);
      var steps = choices.get(i).stream().distinct().toList();
      if (!steps.isEmpty()) {
        behaviour.add(steps.get(random.nextInt(steps.size())));
        if (behaviour.size() < maxLength) {
          unfinished.add(behaviour);
        }
      }
    }
    return unfinished;
  }
}
