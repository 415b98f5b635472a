package tern.tla.eval.code;

import java.util.Arrays;

/// A cache from the numbers of some inputs to the number of a value. Each key has one row, and
/// displaces the key that was there. A search asks about similar states in a row, so even a small
/// table finds most keys.
final class MemoTable {
  /// The most rows of a table for each unit of its expression's cost, and the most of any table.
  private static final int ROWS_PER_COST = 256;

  private static final int MAX_ROWS = 1 << 19;

  /// The number of misses after which a table must show that it pays.
  private static final int TRIAL_MISSES = 1 << 12;

  /// The rough cost of adding a row, and the most that a hit is taken to save.
  private static final int MISS_COST = 100;

  private static final int MAX_SAVING = 400;

  private final Path[] inputs;

  /// The inputs that depend on an argument, which may be unevaluated.
  private final Path[] parameters;

  private final int saving;
  private final int maxRows;
  private final Frame frame;

  /// The key that was last looked for.
  private final int[] key;

  /// Each row has a value's number, or 0 if it is free, and then the key.
  private int[] rows;

  private int mask = 7;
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
    // Rows with one key are in the order of the search, so even many of them are cheap to reach.
    this.maxRows = key.length == 1 ? MAX_ROWS / 2 : Math.min(cost * ROWS_PER_COST, MAX_ROWS);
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
    int hash = 0;
    for (int i = 0; i < key.length; i++) {
      key[i] = inputs[i].peekNumber(env);
      hash = mix(hash, key[i]);
    }
    lookups++;
    int row = rowOf(hash);
    for (int i = 0; i < key.length; i++) {
      if (rows[row + 1 + i] != key[i]) {
        return 0;
      }
    }
    return rows[row];
  }

  int[] copyOfKey() {
    return key.clone();
  }

  /// Adds a number to a hash. The last number is not scrambled, so that values which the search has
  /// found at about the same time have rows that are close together.
  private static int mix(int hash, int number) {
    int mixed = hash * 0x9E3779B1;
    return (mixed ^ (mixed >>> 15)) + number;
  }

  private int rowOf(int hash) {
    return (hash & mask) * (key.length + 1);
  }

  void put(int[] itsKey, int number) {
    if (!isAbandoned) {
      store(number, itsKey, 0);
      if (++misses > mask / 2) {
        review();
      }
    }
  }

  /// Writes the row of the key that begins at `words[from]`.
  private void store(int number, int[] words, int from) {
    int hash = 0;
    for (int i = 0; i < key.length; i++) {
      hash = mix(hash, words[from + i]);
    }
    int row = rowOf(hash);
    rows[row] = number;
    System.arraycopy(words, from, rows, row + 1, key.length);
  }

  /// Gives the table up if it costs more than it saves, and otherwise lets it grow.
  private void review() {
    boolean isFull = mask + 1 >= maxRows || rows.length >= frame.freeWords;
    if (isFull && misses < TRIAL_MISSES) {
      return;
    } else if (misses >= TRIAL_MISSES && (lookups - misses) * saving < misses * MISS_COST) {
      abandon();
    } else if (!isFull) {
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
        store(old[row], old, row + 1);
      }
    }
  }

  void abandon() {
    frame.freeWords += rows.length;
    rows = new int[0];
    isAbandoned = true;
  }
}
