package tern.checker.engine.fuzz;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject;

/// Replays stored corpus entries, because the protocol may have changed since they were saved. The
/// stored coverage is never trusted: if no entry really had it, the states with that coverage would
/// never count as novel, and the fuzzer would not go on from them. An entry is kept under the
/// coverage that its steps give now. It is stale if they no longer apply, or give nothing new.
final class CorpusReplay {
  /// The number of steps between two checks of the heap.
  private static final int TIDY = 8_000;

  /// The position of a stored schedule that has a step which is no longer enabled.
  private static final Position GONE = new Position(new Trail(Trail.START, ""), null);

  private final Subject subject;
  private final Corpus corpus;
  private final Consumer<Corpus.Entry> keep;
  private final Set<Long> stale = new HashSet<>();
  private final Map<String, Hit> hits = new LinkedHashMap<>();

  /// Where each stored schedule of the current file leads.
  private final Map<Trail, Position> reached = new HashMap<>();

  /// The steps that led to the subject's current state, or null if they are unknown.
  private @Nullable Trail current;

  private int untidy;

  /// A replayed schedule, under the steps' current names, and a snapshot of the state after it.
  private record Position(Trail trail, @Nullable Object state) {}

  /// Prepares a replay.
  ///
  /// @param keep adds an entry that is still valid to `corpus`
  CorpusReplay(Subject subject, Corpus corpus, Consumer<Corpus.Entry> keep) {
    this.subject = subject;
    this.corpus = corpus;
    this.keep = keep;
  }

  /// Replays the entries of one file.
  void add(List<Corpus.Entry> entries) {
    current = null;
    reached.clear();
    reached.put(Trail.START, new Position(Trail.START, null));
    for (var entry : entries) {
      if (!corpus.has(entry.feature) && !replay(entry)) {
        stale.add(entry.feature);
      }
    }
    subject.end();
  }

  /// Keeps an entry and returns true, unless it is stale.
  private boolean replay(Corpus.Entry entry) {
    if (untidy > TIDY) {
      subject.tidy();
      untidy = 0;
      current = null;
    }
    var missing = new ArrayDeque<>(List.of(entry.trail));
    while (!reached.containsKey(missing.element().before)) {
      missing.push(missing.element().before);
    }
    var at = reached.getOrDefault(missing.element().before, GONE);
    boolean applies = !at.equals(GONE) && moveTo(at);
    Subject.Choice last = null;
    for (var stored : missing) {
      int step = applies ? subject.resolve(stored.step) : -1;
      applies = step >= 0;
      last = applies ? subject.choice(step) : null;
      at = applies ? take(step, at.trail) : GONE;
      reached.put(stored, at);
    }
    if (last == null || subject.steps() == 0) {
      return false;
    }
    long feature = Corpus.feature(subject, last, entry.kind());
    if (corpus.has(feature)) {
      return false;
    }
    keep.accept(new Corpus.Entry(feature, at.trail, at.state));
    return true;
  }

  @SuppressWarnings("ReferenceEquality") // trails are compared by identity
  private boolean moveTo(Position position) {
    if (position.trail == current || (position.state != null && subject.restore(position.state))) {
      current = position.trail;
    } else {
      var steps = position.trail.schedule();
      untidy += steps.size();
      current = Shrinker.follow(subject, steps, () -> false).equals(steps) ? position.trail : null;
    }
    return current != null;
  }

  private Position take(int step, Trail before) {
    var trail = new Trail(before, subject.choice(step).name());
    subject.take(step);
    untidy++;
    current = trail;
    for (var name : subject.violated()) {
      hits.computeIfAbsent(name, _ -> new Hit(name, trail.schedule(), 0, subject.exception(name)));
    }
    return new Position(trail, subject.save());
  }

  /// Returns the first occurrence of each violation on the way to the entries. A walk that goes on
  /// from an entry reports only the violations that begin later.
  List<Hit> hits() {
    return List.copyOf(hits.values());
  }

  /// Returns the number of stale entries, apart from those that a valid entry has replaced.
  long stale() {
    return stale.stream().filter(feature -> !corpus.has(feature)).count();
  }
}
