package tern.ceph;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import tern.ceph.model.invariants.OwnInvariants;
import tern.ceph.model.predicate.PredicateInput;
import tern.ceph.model.predicate.Situation;
import tern.kernel.cluster.Cluster;

/// The goal of a search on a model of Ceph. It remembers the properties that it has evaluated as
/// true in every state so far, so a complete search also decides them. Thread-safe.
public final class CephGoal implements Predicate<Cluster> {
  private final List<String> alwaysTrue;
  private final Predicate<Cluster> goal;

  /// Creates a goal that has tested no state.
  ///
  /// @param properties the names of the properties that `situation` may use
  CephGoal(CephBinding ceph, Situation situation, Collection<String> properties) {
    var remaining = new CopyOnWriteArrayList<>(properties);
    var recording = new Situation(input -> test(situation, input, remaining));
    this.alwaysTrue = remaining;
    this.goal =
        OwnInvariants.orUnevaluable(recording.in(ceph.model(), ceph.own().strictProperties()));
  }

  private static boolean test(Situation situation, PredicateInput input, List<String> alwaysTrue) {
    var held = new ArrayList<String>();
    Predicate<String> holds = name -> input.holds().test(name) && held.add(name);
    boolean isReached = situation.test().test(new PredicateInput(input.state(), holds));
    if (!held.containsAll(alwaysTrue)) {
      alwaysTrue.retainAll(held);
    }
    return isReached;
  }

  @Override
  public boolean test(Cluster state) {
    return goal.test(state);
  }

  List<String> alwaysTrue() {
    return List.copyOf(alwaysTrue);
  }
}
