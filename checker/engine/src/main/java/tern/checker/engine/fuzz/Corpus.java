package tern.checker.engine.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject;
import tern.checker.engine.reflect.Hashes;

/// One thread's fuzzing corpus: the states that gave new coverage, each with the steps that first
/// reached it.
final class Corpus {
  /// The maximum size of each of the two lists in `kinds`. In a full list, a new entry replaces a
  /// random old one.
  private static final int MAX = 250_000;

  private static final int CONTESTANTS = 6;

  private final Map<Long, Entry> features = new HashMap<>();

  /// The corpus entries, in two lists: one for each measure of coverage. The first list has the
  /// states that gave a new coarse summary of all nodes together. The second has the states that
  /// gave a new detailed summary of a single node. Entries of the second kind are rarer, but `draw`
  /// picks both lists equally often.
  private final List<List<Entry>> kinds = List.of(new ArrayList<>(), new ArrayList<>());

  private final SplittableRandom random;

  /// A state with new coverage, from which later walks can resume.
  static final class Entry {
    /// The hash that identifies this entry's coverage. It is computed from a summary of the state
    /// and, unless the system has timers, from the action that led to that state. The hash's lowest
    /// bit says which of the two lists in `kinds` holds the entry.
    final long feature;

    SchedulePrefix trail;
    @Nullable Object state;
    private long uses;

    Entry(long feature, SchedulePrefix trail, @Nullable Object state) {
      this.feature = feature;
      this.trail = trail;
      this.state = state;
    }

    /// Returns the index of the list in `kinds` that holds this entry.
    int kind() {
      return (int) (feature & 1);
    }
  }

  Corpus(SplittableRandom random) {
    this.random = random;
  }

  /// Returns the coverage hash of a subject that has just taken `step`, for the list in `kinds`
  /// with the index `kind`.
  static long feature(Subject subject, Subject.Choice step, int kind) {
    long summary = kind == 0 ? subject.outline() : subject.detail(step.node());
    return Hashes.mix(summary, subject.hasTimers() ? 0 : step.action().hashCode()) << 1 | kind;
  }

  void clear() {
    features.clear();
    kinds.forEach(List::clear);
  }

  int size() {
    return features.size();
  }

  boolean has(long feature) {
    return features.containsKey(feature);
  }

  long[] features() {
    return features.keySet().stream().mapToLong(it -> it).toArray();
  }

  /// Marks coverage as known, without an entry that could be drawn.
  void exclude(long[] known) {
    var absent = new Entry(0, SchedulePrefix.START, null);
    for (long feature : known) {
      features.putIfAbsent(feature, absent);
    }
  }

  /// Adds a copy of an entry, unless the corpus already has an entry with the same coverage hash.
  void add(Entry entry) {
    if (!has(entry.feature)) {
      var copy = new Entry(entry.feature, entry.trail, entry.state);
      features.put(entry.feature, copy);
      var entries = kinds.get(entry.kind());
      if (entries.size() < MAX) {
        entries.add(copy);
      } else {
        features.remove(entries.set(random.nextInt(MAX), copy).feature);
      }
    }
  }

  /// Counts another visit to known coverage as a use of its entry, so that rare coverage is drawn
  /// more often. Keeps `trail` if it is a shorter way there. For entries without a snapshot only.
  void visit(long feature, SchedulePrefix trail) {
    var entry = features.get(feature);
    if (entry != null) {
      entry.uses++;
      entry.trail = trail.length < entry.trail.length ? trail : entry.trail;
    }
  }

  /// Draws a few random entries and returns the least used one.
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
