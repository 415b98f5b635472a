package tern.engine.liveness;

import java.util.BitSet;
import java.util.Optional;
import tern.engine.explore.StateGraph;

/// Computes which states can reach a quiescent state (see [QuiescenceResult]), and which can reach
/// a fatal failure. Both facts are known for a state once the search has finished the state's
/// strongly connected component.
final class Reachability {
  private final BitSet reachesRest = new BitSet();
  private final BitSet reachesFailure = new BitSet();
  private final BitSet failed = new BitSet();
  private int waiting;

  /// Records a state that has a fatal failure.
  void addFailed(int state) {
    failed.set(state);
    reachesFailure.set(state);
  }

  void addQuiescent(int state) {
    reachesRest.set(state);
  }

  /// Records a state in which no fair step is enabled and the remaining work may wait forever, for
  /// example for a node that is permanently down. Such a state is treated as quiescent.
  void addWaiting(int state) {
    reachesRest.set(state);
    waiting++;
  }

  /// Records that state `from` can reach quiescence or a failure if its successor `to` can. The
  /// search must already have finished the strongly connected component of `to`.
  void edgeToFinished(int from, int to) {
    spreadBack(reachesRest, from, to);
    spreadBack(reachesFailure, from, to);
  }

  private static void spreadBack(BitSet bits, int from, int to) {
    if (bits.get(to)) {
      bits.set(from);
    }
  }

  /// Propagates reachability within a strongly connected component. If one member can reach a
  /// quiescent state or a failure, then so can all members.
  void component(int[] members) {
    spreadWithin(reachesRest, members);
    spreadWithin(reachesFailure, members);
  }

  private static void spreadWithin(BitSet bits, int[] members) {
    for (int member : members) {
      if (bits.get(member)) {
        for (int each : members) {
          bits.set(each);
        }
        return;
      }
    }
  }

  <S, E> QuiescenceResult<S, E> result(StateGraph<S, E> graph) {
    var neverAtRest = new BitSet(graph.size());
    neverAtRest.set(0, graph.size());
    neverAtRest.andNot(reachesRest);
    var stuck = (BitSet) neverAtRest.clone();
    stuck.andNot(reachesFailure);
    int first = stuck.nextSetBit(0);
    return new QuiescenceResult<>(
        reachesRest.cardinality(),
        waiting,
        failed.cardinality(),
        neverAtRest.cardinality() - stuck.cardinality() - failed.cardinality(),
        stuck.cardinality(),
        first < 0 ? Optional.empty() : Optional.of(graph.path(first)));
  }
}
