package tern.tla.walk;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps the shortest walk for each combination of actions, so that later walks can go on from the
/// rare combinations. A bug often needs several actions that few walks take together.
public final class WalkArchive {
  /// The number of combinations at which the archive starts afresh, which bounds its memory.
  private static final int MAX_ENTRIES = 4_000;

  /// The number of random entries of which [#draw] takes the rarest. Tuned on the specs that
  /// "Fuzzing a spec" in `bench.md` names.
  private static final int CANDIDATES = 8;

  /// The largest count of an action that makes a difference to a combination.
  private final int maxCount;

  private final Map<Long, Entry> byCombination = new HashMap<>();
  private final List<Entry> entries = new ArrayList<>();

  /// How often the current walk has taken each action.
  private final Map<String, Integer> counts = new HashMap<>();

  /// A hash of the counts, each rounded down to a power of two.
  private long combination;

  private static final class Entry {
    WalkPrefix shortest;
    long uses;

    Entry(WalkPrefix shortest) {
      this.shortest = shortest;
    }
  }

  public WalkArchive(int maxCount) {
    this.maxCount = maxCount;
  }

  /// Makes the walk with these prefixes the current one.
  public void begin(List<WalkPrefix> prefixes) {
    counts.clear();
    combination = 0;
    prefixes.forEach(it -> count(it.action));
  }

  /// Records that the current walk has taken one more step.
  public void add(WalkPrefix walk) {
    count(walk.action);
    var entry = byCombination.get(combination);
    if (entry == null) {
      if (entries.size() == MAX_ENTRIES) {
        entries.clear();
        byCombination.clear();
      }
      entry = new Entry(walk);
      entries.add(entry);
      byCombination.put(combination, entry);
    } else if (walk.length < entry.shortest.length) {
      entry.shortest = walk;
    }
    entry.uses++;
  }

  private void count(String action) {
    int count = counts.merge(action, 1, Integer::sum);
    if (count <= maxCount && Integer.bitCount(count) == 1) {
      combination += new SplittableRandom(((long) action.hashCode() << 32) + count).nextLong();
    }
  }

  public Stream<WalkPrefix> walks() {
    return entries.stream().map(it -> it.shortest);
  }

  /// Returns a walk whose combination is rare, or null if there is none yet.
  public @Nullable WalkPrefix draw(SplittableRandom random) {
    if (entries.isEmpty()) {
      return null;
    }
    var rarest = entries.get(random.nextInt(entries.size()));
    for (int i = 1; i < CANDIDATES; i++) {
      var other = entries.get(random.nextInt(entries.size()));
      rarest = other.uses < rarest.uses ? other : rarest;
    }
    rarest.uses++;
    return rarest.shortest;
  }
}
