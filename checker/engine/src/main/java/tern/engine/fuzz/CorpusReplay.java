package tern.engine.fuzz;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.engine.shrink.RawViolation;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.shrink.Shrinker;
import tern.engine.system.Subject;
import tern.engine.text.Text;
import tern.engine.usercode.Watchdog;

/// Replays stored corpus entries, because the protocol may have changed since they were saved. The
/// stored coverage is never trusted: if no entry really had it, the states with that coverage would
/// never count as novel, and the fuzzer would not go on from them. An entry is kept under the
/// coverage that its steps give now. It is stale if they no longer apply, or give nothing new.
///
/// The replay proceeds in portions, so that a campaign can fuzz between them.
final class CorpusReplay {
  /// The number of steps between two checks of the heap.
  private static final int TIDY_STEPS = 8_000;

  /// The position before any step.
  private static final Position START = new Position(SchedulePrefix.START, /* state= */ null);

  /// The position of a stored schedule that has a step which is no longer enabled. Its prefix only
  /// serves to make it unequal to every other position.
  private static final Position GONE =
      new Position(new SchedulePrefix(SchedulePrefix.START, "gone"), /* state= */ null);

  private final Subject subject;
  private final Corpus corpus;
  private final Consumer<Corpus.Entry> keep;
  private final Set<Long> stale = new HashSet<>();
  private final Map<String, RawViolation> violations = new LinkedHashMap<>();

  /// For each file, the entries that have not been replayed yet.
  private final Queue<Queue<Corpus.Entry>> files = new ArrayDeque<>();

  /// The outcome of each stored schedule of the current file.
  private final Map<SchedulePrefix, Position> reached = new HashMap<>();

  /// The steps that led to the subject's current state, or null if they are unknown.
  private @Nullable SchedulePrefix current;

  /// The number of steps replayed so far, and its value at the last check of the heap.
  private long steps;

  private long stepsAtLastTidy;

  /// The numbers of entries that have been queued, and that have turned out to be valid.
  private long queued;

  private long kept;

  /// The number of `violations` that [#takeNewViolations] has returned.
  private int violationsReturned;

  /// A replayed schedule, under the steps' current names, and a snapshot of the state after it.
  private record Position(SchedulePrefix prefix, @Nullable Object state) {}

  /// Prepares a replay.
  ///
  /// @param keep adds an entry that is still valid to `corpus`
  CorpusReplay(Subject subject, Corpus corpus, Consumer<Corpus.Entry> keep) {
    this.subject = subject;
    this.corpus = corpus;
    this.keep = keep;
  }

  /// Queues the entries of one file.
  void add(List<Corpus.Entry> entries) {
    if (!entries.isEmpty()) {
      files.add(new ArrayDeque<>(entries));
      queued += entries.size();
    }
  }

  /// Replays queued entries until about `more` steps have been taken, or `isTimeUp` returns true.
  void advance(int more, BooleanSupplier isTimeUp) {
    current = null;
    long until = steps + more;
    while (!files.isEmpty() && steps < until && !isTimeUp.getAsBoolean()) {
      reached.putIfAbsent(SchedulePrefix.START, START);
      var entry = files.element().remove();
      if (!corpus.has(entry.feature)) {
        boolean isKept = replayAndKeep(entry);
        if (!isKept) {
          stale.add(entry.feature);
        }
      }
      if (files.element().isEmpty()) {
        files.remove();
        reached.clear();
      }
    }
    subject.end();
  }

  /// Replays an entry and keeps it, unless it is stale. Returns whether it was kept.
  private boolean replayAndKeep(Corpus.Entry entry) {
    if (steps - stepsAtLastTidy > TIDY_STEPS) {
      subject.tidy();
      stepsAtLastTidy = steps;
      current = null;
    }
    // Only the steps after the longest prefix that an earlier entry has reached are taken.
    var missing = entry.prefix.since(reached::containsKey);
    var position = reached.getOrDefault(missing.element().before, GONE);
    boolean applies = !position.equals(GONE) && moveTo(position);
    Subject.Choice lastStep = null;
    for (var stored : missing) {
      int step = applies ? subject.resolve(stored.step) : Subject.NO_STEP;
      applies = step != Subject.NO_STEP;
      if (applies) {
        lastStep = subject.choice(step);
        position = take(step, position.prefix);
      } else {
        lastStep = null;
        position = GONE;
      }
      reached.put(stored, position);
    }
    if (lastStep == null || subject.steps() == 0) {
      return false;
    }
    long feature = Corpus.feature(subject, lastStep, entry.measure());
    if (corpus.has(feature)) {
      return false;
    }
    keep.accept(new Corpus.Entry(feature, position.prefix, position.state));
    kept++;
    return true;
  }

  /// Puts the subject into the state of `position`, and returns whether that is still possible.
  @SuppressWarnings("ReferenceEquality") // prefixes are compared by identity
  private boolean moveTo(Position position) {
    if (position.prefix == current || (position.state != null && subject.restore(position.state))) {
      current = position.prefix;
    } else {
      var names = position.prefix.schedule();
      steps += names.size();
      var taken = Shrinker.follow(subject, names, /* done= */ () -> false);
      current = taken.equals(names) ? position.prefix : null;
    }
    return current != null;
  }

  private Position take(int step, SchedulePrefix before) {
    var prefix = new SchedulePrefix(before, subject.choice(step).name());
    Watchdog.at(prefix);
    subject.take(step);
    steps++;
    current = prefix;
    for (var name : subject.violated()) {
      violations.computeIfAbsent(
          name, _ -> RawViolation.beforeWalks(name, prefix.schedule(), subject));
    }
    return new Position(prefix, subject.save());
  }

  /// Returns the first occurrence of each violation on the way to the entries, unless an earlier
  /// call has returned it. A walk that goes on from an entry reports only the violations that begin
  /// later.
  List<RawViolation> takeNewViolations() {
    var fresh = violations.values().stream().skip(violationsReturned).toList();
    violationsReturned = violations.size();
    return fresh;
  }

  /// Returns a sentence about the stale entries, and one about those that are still queued.
  List<String> notes() {
    var notes = new ArrayList<String>();
    // An entry that a valid one has replaced does not count.
    long dropped = stale.stream().filter(feature -> !corpus.has(feature)).count();
    if (dropped > 0) {
      notes.add(
          Text.format(
              "Dropped %,d of %,d corpus entries, because their steps no longer lead to the same states.",
              dropped, dropped + kept));
    }
    if (!isDone()) {
      notes.add(
          Text.format(
              "The run ended with %,d of %,d corpus entries not yet replayed.",
              files.stream().mapToLong(Queue::size).sum(), queued));
    }
    return notes;
  }

  /// Frees the memory of the queued entries.
  void clear() {
    files.clear();
    reached.clear();
  }

  boolean isDone() {
    return files.isEmpty();
  }
}
