package tern.engine.system;

import java.util.List;
import tern.checker.engine.Move;

/// The fair moves of a [Trusted] system whose steps a `Walker` need not list in every state. No two
/// steps of one state may have the same name, because a name must not depend on the steps that are
/// left out.
public interface FairMoves<N, M, E> {
  /// Returns the weakly fair moves of `NodeSystem.moves`, in the same order, without computing most
  /// of the others.
  List<Move<N, M, E>> of(int node, N value);
}
