package tern.engine.moves;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tern.engine.store.AppendOnlyTable;

/// Saves and restores a table of integer lists in a checkpoint.
record SavedLists(Interner<List<Integer>> lists) implements AppendOnlyTable {
  @Override
  public int size() {
    return lists.size();
  }

  @Override
  public void write(int from, int to, DataOutputStream out) throws IOException {
    for (int entry = from; entry < to; entry++) {
      var list = lists.value(entry);
      out.writeInt(list.size());
      for (int number : list) {
        out.writeInt(number);
      }
    }
  }

  @Override
  public void read(int from, int to, DataInputStream in) throws IOException {
    for (int entry = from; entry < to; entry++) {
      var list = new ArrayList<Integer>();
      for (int i = in.readInt(); i > 0; i--) {
        list.add(in.readInt());
      }
      AppendOnlyTable.expect(entry, lists.intern(List.copyOf(list)));
    }
  }
}
