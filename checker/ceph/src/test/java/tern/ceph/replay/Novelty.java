package tern.ceph.replay;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Judges whether a step is new: whether it is the first of its action, under its protocol, to
/// keep, gain or lose one of the [Facts] about the nodes that it changes. Not thread-safe.
final class Novelty {
  private final Facts.Fact root = new Facts.Fact();
  private final Map<Action, Seen> seen = new HashMap<>();
  private final Map<Protocol, BitSet> seenAtRest = new HashMap<>();

  private record Protocol(boolean repaired, boolean reef) {
    Protocol(Model model) {
      this(!model.repairs().isEmpty(), model.reef());
    }
  }

  private record Action(Class<?> type, Protocol protocol) {}

  private record Seen(BitSet kept, BitSet gained, BitSet lost) {}

  Facts factsOf(Cluster state) {
    return Facts.of(state, root);
  }

  /// Notes a step, and returns whether it is new.
  boolean addStep(Model model, Event event, Facts before, Facts after) {
    var had = inChangedNodes(before, after);
    var has = inChangedNodes(after, before);
    var known =
        seen.computeIfAbsent(
            new Action(event.getClass(), new Protocol(model)),
            _ -> new Seen(new BitSet(), new BitSet(), new BitSet()));
    var lost = without(had, has);
    boolean keeps = addAll(known.kept(), without(had, lost));
    boolean gains = addAll(known.gained(), without(has, had));
    return addAll(known.lost(), lost) || keeps || gains;
  }

  /// Notes a state at rest, and returns whether it is the first to have one of its facts.
  boolean addRest(Model model, Facts state) {
    return addAll(
        seenAtRest.computeIfAbsent(new Protocol(model), _ -> new BitSet()), state.numbers());
  }

  /// Returns the facts about those parts of a state's variables that another state does not share.
  @SuppressWarnings("ReferenceEquality")
  private static BitSet inChangedNodes(Facts state, Facts other) {
    var numbers = new BitSet();
    for (int variable = 0; variable < state.parts().size(); variable++) {
      var nodes = state.parts().get(variable).parts();
      var others = other.parts().get(variable).parts();
      for (int i = 0; i < nodes.size(); i++) {
        if (nodes.get(i).value() != others.get(i).value()) {
          numbers.or(nodes.get(i).numbers());
        }
      }
    }
    return numbers;
  }

  private static BitSet without(BitSet all, BitSet some) {
    var rest = (BitSet) all.clone();
    rest.andNot(some);
    return rest;
  }

  private static boolean addAll(BitSet known, BitSet more) {
    int size = known.cardinality();
    known.or(more);
    return known.cardinality() > size;
  }
}
