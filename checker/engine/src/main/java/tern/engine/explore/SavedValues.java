package tern.engine.explore;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.function.Function;
import tern.engine.moves.Interner;
import tern.engine.store.AppendOnlyTable;

/// Saves and restores the values of an [Interner] in a checkpoint.
record SavedValues<T>(Interner<T> interner, Function<T, byte[]> encode, Function<byte[], T> decode)
    implements AppendOnlyTable {
  @Override
  public int size() {
    return interner.size();
  }

  @Override
  public void write(int from, int to, DataOutputStream out) throws IOException {
    for (int entry = from; entry < to; entry++) {
      byte[] bytes = encode.apply(interner.value(entry));
      out.writeInt(bytes.length);
      out.write(bytes);
    }
  }

  @Override
  public void read(int from, int to, DataInputStream in) throws IOException {
    for (int entry = from; entry < to; entry++) {
      AppendOnlyTable.expect(entry, interner.intern(decode.apply(in.readNBytes(in.readInt()))));
    }
  }
}
