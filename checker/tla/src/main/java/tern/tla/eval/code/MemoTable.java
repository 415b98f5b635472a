package tern.tla.eval.code;

import java.util.Arrays;

/// A hash table from the numbers of some inputs to the number of a value.
final class MemoTable {
  private static final int MAX_WORDS = 1 << 21;

  /// The number of rows from which a table must show that it pays.
  private static final int TRIAL_ROWS = 1 << 12;

  /// The rough cost of adding a row, and the most that a hit is taken to save.
  private static final int MISS_COST = 100;

  private static final int MAX_SAVING = 400;

  private final Path[] inputs;

  /// The inputs that depend on an argument, which may be unevaluated.
  private final Path[] parameters;

  private final int saving;
  private final Frame frame;

  /// The key that was last looked for.
  private final int[] key;

  /// Each row has a value's number, or 0 if it is free, and then the key.
  private int[] rows;

  private int mask = 7;
  private int size;
  private long lookups;
  private long misses;
  private boolean isAbandoned;

  MemoTable(Inputs inputs, int cost, Frame frame) {
    this.inputs = inputs.paths.toArray(new Path[0]);
    this.parameters =
        Arrays.stream(this.inputs).filter(it -> !it.isAlwaysReady()).toArray(Path[]::new);
    this.saving = Math.min(cost, MAX_SAVING);
    this.frame = frame;
    this.key = new int[this.inputs.length];
    this.rows = new int[(key.length + 1) * (mask + 1)];
  }

  /// Whether the table is in use, and all its inputs can be read now.
  boolean isReady(Env env) {
    for (Path parameter : parameters) {
      if (isAbandoned || !parameter.isReady(env)) {
        return false;
      }
    }
    return !isAbandoned;
  }

  /// Returns the number for the current values of the inputs, or 0.
  int find(Env env) {
    for (int i = 0; i < key.length; i++) {
      key[i] = inputs[i].peekNumber(env);
    }
    lookups++;
    return rows[rowOf(key, 0)];
  }

  int[] copyOfKey() {
    return key.clone();
  }

  /// Returns the start of the row for the key that begins at `words[from]`, or of a free row.
  private int rowOf(int[] words, int from) {
    int hash = 0;
    for (int i = 0; i < key.length; i++) {
      hash = (hash + words[from + i]) * 0x9E3779B1;
    }
    for (int slot = hash ^ (hash >>> 15); ; slot++) {
      int row = (slot & mask) * (key.length + 1);
      if (rows[row] == 0 || hasKey(row, words, from)) {
        return row;
      }
    }
  }

  private boolean hasKey(int row, int[] words, int from) {
    for (int i = 0; i < key.length; i++) {
      if (rows[row + 1 + i] != words[from + i]) {
        return false;
      }
    }
    return true;
  }

  void put(int[] itsKey, int number) {
    if (isAbandoned) {
      return;
    }
    int row = rowOf(itsKey, 0);
    rows[row] = number;
    System.arraycopy(itsKey, 0, rows, row + 1, itsKey.length);
    misses++;
    if (++size > mask / 2) {
      makeRoom();
    }
  }

  private void makeRoom() {
    boolean isFull = rows.length >= Math.min(MAX_WORDS, frame.freeWords);
    if ((isFull || size >= TRIAL_ROWS) && (lookups - misses) * saving < misses * MISS_COST) {
      abandon();
    } else if (isFull) {
      Arrays.fill(rows, 0);
      size = 0;
    } else {
      grow();
    }
    lookups = 0;
    misses = 0;
  }

  private void grow() {
    int[] old = rows;
    frame.freeWords -= old.length;
    rows = new int[2 * old.length];
    mask = 2 * mask + 1;
    for (int row = 0; row < old.length; row += key.length + 1) {
      if (old[row] != 0) {
        System.arraycopy(old, row, rows, rowOf(old, row + 1), key.length + 1);
      }
    }
  }

  void abandon() {
    frame.freeWords += rows.length;
    rows = new int[0];
    isAbandoned = true;
  }
}
