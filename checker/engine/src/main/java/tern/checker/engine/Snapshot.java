package tern.checker.engine;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// The size of each append-only table and the serialised counters at one moment of an exploration.
@SuppressWarnings("ArrayRecordComponent") // compared by isSame
record Snapshot(int[] sizes, byte[] totals) {

  /// Records the current size of each table, and the totals. Call this only while no [Chunk] is
  /// being merged into the state graph. Entries may refer only to tables later in the list. The
  /// sizes are read in list order, so the snapshot includes every entry that is referred to.
  static Snapshot of(List<AppendOnlyTable> tables, Totals totals) {
    return new Snapshot(
        tables.stream().mapToInt(AppendOnlyTable::size).toArray(), totals.toBytes());
  }

  /// Returns the empty snapshot that precedes the first commit.
  static Snapshot none(List<AppendOnlyTable> tables) {
    return new Snapshot(new int[tables.size()], new byte[0]);
  }

  boolean isSame(Snapshot other) {
    return Arrays.equals(sizes, other.sizes) && Arrays.equals(totals, other.totals);
  }

  /// Writes the entries added since the snapshot `before`, then the counters.
  void write(Snapshot before, List<AppendOnlyTable> tables, DataOutputStream out)
      throws IOException {
    for (int i = 0; i < sizes.length; i++) {
      out.writeInt(sizes[i]);
      tables.get(i).write(before.sizes[i], sizes[i], out);
    }
    out.write(totals);
  }

  /// Reads one commit that [#write] wrote into `tables` and `totals`, and returns its snapshot.
  static Snapshot read(
      Snapshot before, List<AppendOnlyTable> tables, Totals totals, DataInputStream in)
      throws IOException {
    int[] sizes = new int[tables.size()];
    for (int i = 0; i < sizes.length; i++) {
      sizes[i] = in.readInt();
      tables.get(i).read(before.sizes[i], sizes[i], in);
    }
    totals.read(in);
    return new Snapshot(sizes, totals.toBytes());
  }
}
