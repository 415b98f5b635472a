package tern.checker.engine.fuzz;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// The novel states that one thread knows, each by the schedule that led there first.
final class Corpus {
  /// Past so many states of a kind, each new one replaces a random one.
  private static final int MAX = 250_000;

  private static final int CONTESTANTS = 6;

  private final Set<Long> features = new HashSet<>();

  /// Novel as a whole, and novel at one node. The latter are fewer, and are drawn as often.
  private final List<List<Entry>> kinds = List.of(new ArrayList<>(), new ArrayList<>());

  private final SplittableRandom random;

  /// A novel state.
  static final class Entry {
    /// A hash of its outline and of the action that led there; the lowest bit is its kind.
    final long feature;

    final Trail trail;
    @Nullable Object state;
    private int uses;

    Entry(long feature, Trail trail, @Nullable Object state) {
      this.feature = feature;
      this.trail = trail;
      this.state = state;
    }
  }

  Corpus(SplittableRandom random) {
    this.random = random;
  }

  int size() {
    return features.size();
  }

  boolean has(long feature) {
    return features.contains(feature);
  }

  /// Adds a copy of an entry, unless its feature is known.
  void add(Entry entry) {
    if (features.add(entry.feature)) {
      var copy = new Entry(entry.feature, entry.trail, entry.state);
      var entries = kinds.get((int) (entry.feature & 1));
      if (entries.size() < MAX) {
        entries.add(copy);
      } else {
        features.remove(entries.set(random.nextInt(MAX), copy).feature);
      }
    }
  }

  /// The least used of a few random entries.
  Entry draw() {
    int kind = random.nextInt(2);
    var entries = kinds.get(kinds.get(kind).isEmpty() ? 1 - kind : kind);
    var best = entries.get(random.nextInt(entries.size()));
    for (int i = 1; i < CONTESTANTS; i++) {
      var other = entries.get(random.nextInt(entries.size()));
      best = other.uses < best.uses ? other : best;
    }
    best.uses++;
    return best;
  }
}
