package tern.engine.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.HashMixer;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.system.Subject;

/// One thread's fuzzing corpus: the states that gave new coverage, each with the steps that first
/// reached it.
final class Corpus {
  /// The maximum number of entries for each [Measure]. A further entry replaces a random old one.
  private static final int MAX_ENTRIES = 250_000;

  /// The number of random entries of which [#draw] returns the least used.
  private static final int CONTESTANTS = 6;

  private final Map<Long, Entry> features = new HashMap<>();

  /// The entries, by the [Measure] under which they are new. Entries of the second measure are
  /// rarer, but [#draw] picks both lists equally often.
  private final List<Entry> byOutline = new ArrayList<>();

  private final List<Entry> byDetail = new ArrayList<>();
  private final SplittableRandom random;

  /// A measure of coverage.
  enum Measure {
    /// A coarse summary of all nodes together.
    OUTLINE,
    /// A detailed summary of the node that has moved.
    DETAIL
  }

  /// A state with new coverage, from which later walks can resume.
  static final class Entry {
    /// The hash that identifies this entry's coverage. It is computed from a summary of the state
    /// and from the [step][Subject#coverageOf] that led to that state. The hash's lowest bit is set
    /// if the measure is [Measure#DETAIL].
    final long feature;

    /// The steps that lead to the state.
    SchedulePrefix prefix;

    /// A snapshot of the state, or null if the steps must be replayed.
    @Nullable Object state;

    private long uses;

    Entry(long feature, SchedulePrefix prefix, @Nullable Object state) {
      this.feature = feature;
      this.prefix = prefix;
      this.state = state;
    }

    /// Returns an entry whose state has not been reached in this JVM.
    static Entry withoutSnapshot(long feature, SchedulePrefix prefix) {
      return new Entry(feature, prefix, /* state= */ null);
    }

    /// Returns an entry that only marks a state to resume from, and that no corpus offers.
    static Entry withoutCoverage(SchedulePrefix prefix, @Nullable Object state) {
      return new Entry(/* feature= */ 0, prefix, state);
    }

    Measure measure() {
      return (feature & 1) == 0 ? Measure.OUTLINE : Measure.DETAIL;
    }
  }

  Corpus(SplittableRandom random) {
    this.random = random;
  }

  /// Returns the coverage hash of a subject that has just taken `step`.
  static long feature(Subject subject, Subject.Choice step, Measure measure) {
    boolean isDetail = measure == Measure.DETAIL;
    long summary = isDetail ? subject.detail(step.node()) : subject.outline();
    long hash = HashMixer.mix(summary, subject.coverageOf(step));
    return hash << 1 | (isDetail ? 1 : 0);
  }

  void clear() {
    features.clear();
    byOutline.clear();
    byDetail.clear();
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
    var absent = Entry.withoutCoverage(SchedulePrefix.START, /* state= */ null);
    for (long feature : known) {
      features.putIfAbsent(feature, absent);
    }
  }

  /// Adds a copy of an entry, unless the corpus already has an entry with the same coverage hash.
  void add(Entry entry) {
    if (!has(entry.feature)) {
      var copy = new Entry(entry.feature, entry.prefix, entry.state);
      features.put(entry.feature, copy);
      var entries = entry.measure() == Measure.OUTLINE ? byOutline : byDetail;
      if (entries.size() < MAX_ENTRIES) {
        entries.add(copy);
      } else {
        var replaced = entries.set(random.nextInt(MAX_ENTRIES), copy);
        features.remove(replaced.feature);
      }
    }
  }

  /// Counts another visit to known coverage as a use of its entry, so that rare coverage is drawn
  /// more often. Keeps `prefix` if it is a shorter way there. For entries without a snapshot only.
  void visit(long feature, SchedulePrefix prefix) {
    var entry = features.get(feature);
    if (entry != null) {
      entry.uses++;
      entry.prefix = prefix.length < entry.prefix.length ? prefix : entry.prefix;
    }
  }

  /// Draws a few random entries and returns the least used one.
  Entry draw() {
    boolean prefersOutline = random.nextInt(2) == 0;
    var entries =
        byDetail.isEmpty() || (prefersOutline && !byOutline.isEmpty()) ? byOutline : byDetail;
    var best = entries.get(random.nextInt(entries.size()));
    for (int i = 1; i < CONTESTANTS; i++) {
      var other = entries.get(random.nextInt(entries.size()));
      best = other.uses < best.uses ? other : best;
    }
    best.uses++;
    return best;
  }
}
