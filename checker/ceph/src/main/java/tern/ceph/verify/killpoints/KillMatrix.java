package tern.ceph.verify.killpoints;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import tern.kernel.cluster.Model;

/// The results for a list of pairs of kill points, one cell for each pair.
public record KillMatrix(List<KillResult> cells) {
  public KillMatrix {
    cells = List.copyOf(cells);
  }

  /// Receives progress reports while the matrix is computed.
  @FunctionalInterface
  public interface Progress {
    /// Reports progress.
    ///
    /// @param pair the pair of kill points that is being explored
    /// @param done the number of pairs already explored
    /// @param states the number of states found so far for `pair`
    void at(KillPointPair pair, int done, long states);
  }

  /// Explores the model once for each pair of kill points. The model must request exactly one
  /// export, and allow no crashes except at the kill points.
  public static KillMatrix of(
      Model model, List<KillPointPair> pairs, int threads, Progress progress) {
    var cells = new ArrayList<KillResult>();
    for (var pair : pairs) {
      int done = cells.size();
      cells.add(
          KillRun.cell(model, pair, threads, (states, _, _, _) -> progress.at(pair, done, states)));
    }
    return new KillMatrix(cells);
  }

  /// Returns the pairs of kill points that no behaviour reaches.
  public SortedSet<KillPointPair> unreached() {
    var unreached = new TreeSet<KillPointPair>();
    cells.stream().filter(cell -> !cell.isReached()).map(KillResult::pair).forEach(unreached::add);
    return unreached;
  }

  /// Returns the total number of states explored.
  public long states() {
    return cells.stream().mapToLong(KillResult::states).sum();
  }
}
