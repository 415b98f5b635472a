package tern.ceph.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;
import tern.kernel.journal.Entry;

/// The conditions of a well-formed state. Spec and kernel may differ in any other state, so the
/// long walks require them of every state that they reach.
enum Assumption {
  /// A cached dirfrag's parent is cached.
  CACHE_IS_A_TREE,
  /// A dirfrag belongs only to a freeze of itself or of an ancestor.
  FREEZES_ARE_SUBTREES,
  /// An export whose commit is being journaled is in the phase `LOGGINGFINISH`.
  COMMITS_HAVE_THEIR_PHASE,
  /// A rank keeps no empty entry: no directory without caps, and no waiter without a dirfrag.
  ENTRIES_ARE_NOT_EMPTY,
  /// No message of a client that is gone is in flight.
  GONE_CLIENTS_ARE_DISCONNECTED,
  /// No rank has, or is sent, a map in which it has failed.
  FAILED_RANKS_GET_NO_MAP,
  /// A rank has fewer pending maps than the monitor has published.
  PENDING_MAPS_WERE_PUBLISHED;

  static List<Assumption> brokenIn(Model model, Cluster state) {
    return Stream.of(values()).filter(it -> !it.holds(model.rules().tree(), state)).toList();
  }

  static void require(Model model, Cluster reached) {
    assertEquals(
        List.of(),
        brokenIn(model, reached),
        () -> "A reached state is not well-formed: " + reached);
  }

  private boolean holds(Tree tree, Cluster s) {
    return switch (this) {
      case CACHE_IS_A_TREE ->
          eachRank(
              s,
              m -> m.cache().forAll(it -> it._1.equals(Dir.ROOT) || m.holds(tree.parentOf(it._1))));
      case FREEZES_ARE_SUBTREES ->
          eachRank(
              s,
              m ->
                  m.cache()
                      .forAll(it -> !it._2.inFreeze() || tree.isWithin(it._1, it._2.freeze())));
      case COMMITS_HAVE_THEIR_PHASE ->
          eachRank(s, m -> m.journal().forAll(it -> hasItsPhase(m, it)));
      case ENTRIES_ARE_NOT_EMPTY ->
          eachRank(
              s,
              m ->
                  m.sessionMap().caps().forAll(it -> !it._2.isEmpty())
                      && m.waiting().forAll(it -> !it.dirs().isEmpty()));
      case GONE_CLIENTS_ARE_DISCONNECTED ->
          s.calls()
              .forAll(it ->
                  !s.clients().get(it._1).get().gone()
                      || it._2.forAll(line -> line._2.up().isEmpty()));
      case FAILED_RANKS_GET_NO_MAP ->
          eachRank(
              s,
              m ->
                  s.maps()
                      .get(m.rank())
                      .get()
                      .append(m.map())
                      .forAll(it -> it.stateOf(m.rank()) != State.FAILED));
      case PENDING_MAPS_WERE_PUBLISHED ->
          s.maps().forAll(it -> it._2.size() < s.monitor().map().epoch());
    };
  }

  private static boolean eachRank(Cluster s, Predicate<Mds> test) {
    return s.mds().valuesIterator().forAll(test);
  }

  private static boolean hasItsPhase(Mds m, Entry entry) {
    return !(entry instanceof Entry.EExport commit)
        || m.exports().get(commit.dir()).forAll(Export.LoggingFinish.class::isInstance);
  }
}
