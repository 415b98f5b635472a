package tern.tla.eval.code;

import java.util.Arrays;

/// The steps that a search has found from one state. A step may occur more than once.
public final class Successors {
  private final int width;

  /// For each step, its event and then its state.
  private int[] rows = new int[1 << 10];

  private int count;

  Successors(int width) {
    this.width = width;
  }

  public int count() {
    return count;
  }

  /// Returns the number of the tuple with a step's name and its arguments, or 0 if it has no name.
  public int event(int step) {
    return rows[step * (width + 1)];
  }

  public void copyState(int step, int[] into) {
    System.arraycopy(rows, step * (width + 1) + 1, into, 0, width);
  }

  void clear() {
    count = 0;
  }

  void add(int event, int[] state) {
    int start = Math.multiplyExact(count++, width + 1);
    if (start + width >= rows.length) {
      rows = Arrays.copyOf(rows, Math.multiplyExact(rows.length, 2));
    }
    rows[start] = event;
    System.arraycopy(state, 0, rows, start + 1, width);
  }
}
