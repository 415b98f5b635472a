package tern.engine.explore;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import tern.engine.store.AppendOnlyTable;

/// Saves and restores the states of a graph in a checkpoint, usually in 9 bytes each. Breadth-first
/// order makes parent numbers non-decreasing, so each parent is stored as a small difference from
/// the previous state's parent.
record SavedStates(StateGraph<?, ?> graph) implements AppendOnlyTable {
  /// The byte that announces a difference too large for one byte, which then follows as an int.
  private static final int FAR = 0xFF;

  @Override
  public int size() {
    return graph.size();
  }

  @Override
  public void write(int from, int to, DataOutputStream out) throws IOException {
    for (int state = from; state < to; state++) {
      out.writeLong(graph.root(state));
      int distance = graph.parent(state) - parentBefore(state);
      out.writeByte(Math.min(distance, FAR));
      if (distance >= FAR) {
        out.writeInt(distance);
      }
    }
  }

  @Override
  public void read(int from, int to, DataInputStream in) throws IOException {
    for (int state = from; state < to; state++) {
      long root = in.readLong();
      int near = in.readUnsignedByte();
      int parent = parentBefore(state) + (near == FAR ? in.readInt() : near);
      AppendOnlyTable.expect(state, graph.add(root, parent));
    }
  }

  private int parentBefore(int state) {
    return state <= graph.starts() ? StateGraph.INITIAL : graph.parent(state - 1);
  }
}
