package tern.engine.explore;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import tern.engine.store.AppendOnlyTable;

/// A description of what one checkpoint of an exploration contains.
///
/// @param sizes the number of entries in each append-only table
/// @param totals the exploration's running counts (`ExplorationTotals`), serialised
@SuppressWarnings("ArrayRecordComponent") // compared by isSame
record CheckpointSummary(int[] sizes, byte[] totals) {

  /// Takes a snapshot of `totals` and of the size of each table. Call this only while no [Chunk] is
  /// being merged into the state graph.
  ///
  /// An entry of one table may refer only to entries of tables that come later in `tables`. The
  /// sizes are read in list order, so the snapshot includes every entry that is referred to.
  static CheckpointSummary of(List<AppendOnlyTable> tables, ExplorationTotals totals) {
    return new CheckpointSummary(
        tables.stream().mapToInt(AppendOnlyTable::size).toArray(), totals.toBytes());
  }

  /// Returns the empty snapshot that precedes the first commit.
  static CheckpointSummary none(List<AppendOnlyTable> tables) {
    return new CheckpointSummary(new int[tables.size()], new byte[0]);
  }

  boolean isSame(CheckpointSummary other) {
    return Arrays.equals(sizes, other.sizes) && Arrays.equals(totals, other.totals);
  }

  /// Writes the data of one checkpoint commit: the table entries that were added between the
  /// snapshot `before` and this one, followed by the exploration's running counts.
  void write(CheckpointSummary before, List<AppendOnlyTable> tables, DataOutputStream out)
      throws IOException {
    for (int i = 0; i < sizes.length; i++) {
      out.writeInt(sizes[i]);
      tables.get(i).write(before.sizes[i], sizes[i], out);
    }
    out.write(totals);
  }

  /// Reads one checkpoint commit, in the format of [#write], and loads it into `tables` and
  /// `totals`. Returns the snapshot that the commit saved.
  static CheckpointSummary read(
      CheckpointSummary before,
      List<AppendOnlyTable> tables,
      ExplorationTotals totals,
      DataInputStream in)
      throws IOException {
    int[] sizes = new int[tables.size()];
    for (int i = 0; i < sizes.length; i++) {
      sizes[i] = in.readInt();
      tables.get(i).read(before.sizes[i], sizes[i], in);
    }
    totals.read(in);
    return new CheckpointSummary(sizes, totals.toBytes());
  }
}
