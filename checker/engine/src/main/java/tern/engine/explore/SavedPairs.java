package tern.engine.explore;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import tern.engine.store.AppendOnlyTable;
import tern.engine.store.PairTable;

/// Saves and restores a [PairTable] in a checkpoint.
record SavedPairs(PairTable pairs) implements AppendOnlyTable {
  @Override
  public int size() {
    return pairs.size();
  }

  @Override
  public void write(int from, int to, DataOutputStream out) throws IOException {
    for (int entry = from; entry < to; entry++) {
      out.writeLong(pairs.get(PairTable.FIRST_ID + entry));
    }
  }

  @Override
  public void read(int from, int to, DataInputStream in) throws IOException {
    for (int entry = from; entry < to; entry++) {
      AppendOnlyTable.expect(entry, pairs.intern(in.readLong()) - PairTable.FIRST_ID);
    }
  }
}
