package tern.engine.store;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/// An append-only table that a checkpoint saves incrementally: each commit writes the entries added
/// since the previous one. Entries are numbered from 0.
public interface AppendOnlyTable {

  /// Returns the number of entries that are ready to be written. Other threads may be adding more.
  int size();

  /// Writes the entries from index `from` up to, but excluding, `to`.
  void write(int from, int to, DataOutputStream out) throws IOException;

  /// Reads the entries that [#write] wrote for the same range, and appends them to the table.
  void read(int from, int to, DataInputStream in) throws IOException;

  /// Checks that an entry read from a checkpoint has the same number as when it was saved. A
  /// different number means that the checkpoint file is inconsistent.
  static void expect(int number, int found) throws IOException {
    if (number != found) {
      throw new IOException("entry " + number + " was restored under the number " + found);
    }
  }
}
