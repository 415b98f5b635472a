package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.session.Client;

/// The test that decides whether a [Property] holds. Each subtype reads a different part of the
/// system's state. When many states have the same value for that part, an explorer needs to run the
/// test only once.
public sealed interface Check {
  /// A test of one rank at a time.
  record OfRank(BiPredicate<Model, Mds> test) implements Check {}

  /// A test that reads a view (a projection) of every rank, and so can compare the ranks.
  sealed interface Joint extends Check {
    /// Whether the test passes in this state.
    boolean holds(Model model, Cluster cluster);
  }

  /// A test of all ranks together, which reads only a view of each rank.
  ///
  /// @param view extracts the view from a rank; the view must implement `equals`
  /// @param test decides the property from the views
  record OfRanks<V>(BiFunction<Model, Mds, V> view, BiPredicate<Model, TreeMap<Rank, V>> test)
      implements Joint {
    @Override
    public boolean holds(Model model, Cluster cluster) {
      return test.test(model, views(model, cluster, view));
    }
  }

  /// A joint test that applies only in quiescent states; see [QuietInvariants#isQuiet(Cluster)].
  record WhenQuiet(Joint check) implements Check {
    boolean holds(Model model, Cluster cluster) {
      return !QuietInvariants.isQuiet(cluster) || check.holds(model, cluster);
    }
  }

  /// A test of one rank at a time, combined with a test of one client at a time.
  record OfEach(BiPredicate<Model, Mds> ofRank, BiPredicate<Model, ClientState> ofClient)
      implements Check {}

  /// A test of one client at a time.
  record OfClient(BiPredicate<Model, ClientState> test) implements Check {}

  /// A test of all ranks and clients together.
  ///
  /// @param ofRank extracts from a rank the view that the test reads
  /// @param test decides the property from the views and the clients' states
  record OfClients<V>(BiFunction<Model, Mds, V> ofRank, ClientTest<V> test) implements Joint {
    @Override
    public boolean holds(Model model, Cluster cluster) {
      return test.test(model, views(model, cluster, ofRank), cluster.clients());
    }
  }

  /// A predicate on a projection (view) of each rank's state, and on the state of each client.
  @FunctionalInterface
  interface ClientTest<V> {
    /// Whether the property holds for these ranks and clients.
    boolean test(Model model, TreeMap<Rank, V> ranks, TreeMap<Client, ClientState> clients);
  }

  /// A test that the protocol is not stuck. It reads the whole state, and requires that nothing is
  /// left in progress if no weakly fair action is enabled.
  record AtRest(BiPredicate<Model, Cluster> test) implements Check {}

  /// A test of one rank at a time that applies only when the system has settled: the state is
  /// quiescent, and no weakly fair action is enabled.
  record OfRankAtRest(BiPredicate<Model, Mds> test) implements Check {
    boolean holds(Model model, Cluster cluster) {
      return cluster.mds().valuesIterator().forAll(m -> test.test(model, m))
          || !cluster.isAlive()
          || !QuietInvariants.isQuiet(cluster)
          || RestInvariants.owes(model, cluster);
    }
  }

  /// A test of the initial state and of each transition, which reads only a projection (view) of
  /// each rank's state. A transition that changes no view is always allowed. TLA+: `[Next]_view`.
  record OfSteps<V>(
      BiFunction<Model, Mds, V> view, BiPredicate<Model, TreeMap<Rank, V>> start, StepTest<V> step)
      implements Check {
    boolean holds(Model model, Cluster cluster) {
      return start.test(model, views(model, cluster, view));
    }

    boolean allows(Model model, Cluster before, Cluster after) {
      var from = views(model, before, view);
      var to = views(model, after, view);
      return from.equals(to) || step.test(model, from, to);
    }
  }

  /// A predicate on projections (views) of the ranks' states before and after a transition.
  @FunctionalInterface
  interface StepTest<V> {
    /// Whether the transition is allowed.
    boolean test(Model model, TreeMap<Rank, V> before, TreeMap<Rank, V> after);
  }

  private static <V> TreeMap<Rank, V> views(
      Model model, Cluster cluster, BiFunction<Model, Mds, V> view) {
    return cluster.mds().mapValues(m -> view.apply(model, m));
  }
}
