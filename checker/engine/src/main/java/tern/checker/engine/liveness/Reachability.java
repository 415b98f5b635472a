package tern.checker.engine.liveness;

import java.util.BitSet;
import java.util.Optional;
import tern.checker.engine.StateGraph;

/// Computes which states can reach a quiescent state (see [QuiescenceResult]), and which can reach
/// a fatal failure. Both facts are known for a state once the search has finished the state's
/// strongly connected component.
final class Reachability {
  private final BitSet rest = new BitSet();
  private final BitSet failure = new BitSet();
  private final BitSet failed = new BitSet();
  private int waiting;

  /// Records whether a state itself has a fatal failure or is quiescent.
  ///
  /// @param isSettled whether no fair step is enabled and the remaining work may wait forever, for
  ///   example for a node that is permanently down; such a state is treated as quiescent
  void enter(int state, boolean hasFailed, boolean isQuiet, boolean isSettled) {
    if (hasFailed) {
      failed.set(state);
      failure.set(state);
    } else if (isQuiet || isSettled) {
      rest.set(state);
      waiting += isQuiet ? 0 : 1;
    }
  }

  /// Records that state `from` can reach quiescence or a failure if its successor `to` can. The
  /// search must already have finished the strongly connected component of `to`.
  void edgeToFinished(int from, int to) {
    spread(rest, from, to);
    spread(failure, from, to);
  }

  private static void spread(BitSet bits, int from, int to) {
    if (bits.get(to)) {
      bits.set(from);
    }
  }

  /// Propagates reachability within a strongly connected component. If one member can reach a
  /// quiescent state or a failure, then so can all members.
  void component(int[] members) {
    spread(rest, members);
    spread(failure, members);
  }

  private static void spread(BitSet bits, int[] members) {
    for (int member : members) {
      if (bits.get(member)) {
        for (int each : members) {
          bits.set(each);
        }
        return;
      }
    }
  }

  <S, E> QuiescenceResult<S, E> rest(StateGraph<S, E> graph) {
    var lost = new BitSet(graph.size());
    lost.set(0, graph.size());
    lost.andNot(rest);
    var stuck = (BitSet) lost.clone();
    stuck.andNot(failure);
    int first = stuck.nextSetBit(0);
    return new QuiescenceResult<>(
        rest.cardinality(),
        waiting,
        failed.cardinality(),
        lost.cardinality() - stuck.cardinality() - failed.cardinality(),
        stuck.cardinality(),
        first < 0 ? Optional.empty() : Optional.of(graph.path(first)));
  }
}
