package tern.checker.engine.fuzz;

import static tern.checker.engine.reflect.HashMixer.mix;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.checker.engine.Subject;
import tern.checker.engine.Subject.Choice;
import tern.checker.engine.Variables;

/// The part of guided fuzzing that seeks deep bugs, in which a step stays pending through several
/// faults. It searches the *resting states*: those in which every fair step is stalled.
///
/// A walk resumes a resting state, takes a few optional steps or ends stalls, and runs the fair
/// steps in a fixed order until the system rests again. It then goes back to one of those steps,
/// and stalls it instead. A saved state keeps its stalls, unlike the priorities of a [Scheduler].
final class StallSearch {
  /// The number of states and values, over all threads, at which the search starts afresh.
  private static final int CAPACITY = 400_000;

  /// The number of threads beyond which the share of each in [#CAPACITY] no longer shrinks.
  private static final int MAX_SHARES = 8;

  private static final int STALLS_PER_WALK = 2;

  /// The number of walks that may reach their limit before any has come to rest.
  private static final int INITIAL_CREDIT = 32;

  // The odds of the random decisions: each is taken once in this many times.
  private static final int RESTART_ODDS = 100;
  private static final int END_STALL_ODDS = 3;
  private static final int WHOLE_ACTION_ODDS = 3;
  private static final int WHOLE_CHANNEL_ODDS = 4;

  /// A stall holds back a step or, if `wholeChannel`, all messages from its sender to its receiver.
  /// Steps are compared by name, because their keys change when the subject frees its caches.
  record Stall(Choice step, boolean wholeChannel) {
    boolean holds(Choice other) {
      return other.node() == step.node()
          && other.from() == step.from()
          && ((wholeChannel && step.from() != Choice.NO_SENDER)
              || other.name().equals(step.name()));
    }
  }

  /// A state with its stalls.
  ///
  /// @param spentHash a hash of the budget that the steps to the state have used
  /// @param optionalSteps the number of those steps that are not fair
  record Point(Corpus.Entry position, long spentHash, int optionalSteps, List<Stall> stalls) {
    Point with(List<Stall> others) {
      return new Point(position, spentHash, optionalSteps, others);
    }

    List<String> stalledActions() {
      return stalls.stream().map(it -> it.step.action()).distinct().sorted().toList();
    }
  }

  /// A fair step, and the state in which it was taken, with that state's [#key].
  private record Taken(Point before, long key, Choice step) {}

  /// The fair steps from each visited state to its resting state. Most walks join an earlier one,
  /// and need not take its steps again.
  private final Map<Long, List<Taken>> runs = new HashMap<>();

  private Variables variables = new Variables();

  /// The number of steps that the current walk has found in `runs`.
  private int reused;

  private final Fuzzer fuzzer;
  private final Subject subject;
  private final SplittableRandom random;
  private final int capacity;
  private final Point start =
      new Point(
          Corpus.Entry.withoutCoverage(SchedulePrefix.START, /* state= */ null),
          /* spentHash= */ 0,
          /* optionalSteps= */ 0,
          List.of());
  private RestingStates resting;
  private Point current = start;

  /// A number that rises when the system comes to rest, and falls when a walk reaches its limit.
  /// The search [applies][#applies] while it is positive.
  private long credit = INITIAL_CREDIT;

  StallSearch(Fuzzer fuzzer, Subject subject, int threads, SplittableRandom random) {
    this.fuzzer = fuzzer;
    this.subject = subject;
    this.random = random;
    this.capacity = CAPACITY / Math.min(threads, MAX_SHARES);
    this.resting = new RestingStates(random);
  }

  /// Whether the system usually comes to rest. A fair timer without a budget prevents that.
  boolean applies() {
    return credit > 0;
  }

  /// Takes one walk, and returns the number of steps that it has reused instead of taking them.
  int walk() {
    reused = 0;
    if (runs.size() + variables.size() > capacity) {
      runs.clear();
      variables = new Variables();
    }
    if (resting.size() > capacity) {
      resting = new RestingStates(random);
      runs.clear();
    }
    if (resting.isEmpty() || oneIn(RESTART_ODDS)) {
      resume(start);
      if (fuzzer.canContinue()) {
        take(random.nextInt(subject.steps()));
      }
    } else {
      resume(resting.draw());
      do {
        disturb();
      } while (random.nextBoolean());
    }
    var run = settle();
    for (int i = 0; i < STALLS_PER_WALK && !run.isEmpty(); i++) {
      stall(drawByAction(run, Taken::step));
      var continuation = settle();
      if (!continuation.isEmpty() && random.nextBoolean()) {
        run = continuation;
      }
    }
    return reused;
  }

  /// Takes an optional step or ends a stall, if there is either.
  private void disturb() {
    var optional = enabledSteps().filter(it -> !subject.choice(it).owed()).boxed().toList();
    if (!current.stalls.isEmpty() && (optional.isEmpty() || oneIn(END_STALL_ODDS))) {
      var stalls = new ArrayList<>(current.stalls);
      stalls.remove(random.nextInt(stalls.size()));
      current = current.with(stalls);
    } else if (!optional.isEmpty() && fuzzer.canContinue()) {
      take(drawByAction(optional, subject::choice));
    }
  }

  /// Undoes a step and stalls it, sometimes with all steps of its action, such as a broadcast.
  private void stall(Taken taken) {
    resume(taken.before);
    var stalls = new ArrayList<>(current.stalls);
    boolean wholeAction = oneIn(WHOLE_ACTION_ODDS);
    enabledSteps()
        .mapToObj(subject::choice)
        .filter(it ->
            wholeAction
                ? isDue(it) && it.action().equals(taken.step.action())
                : it.equals(taken.step))
        .forEach(it -> stalls.add(new Stall(it, oneIn(WHOLE_CHANNEL_ODDS))));
    current = current.with(stalls);
  }

  /// Takes fair steps until all are stalled, saves that state, and returns the steps. A step that
  /// fails fatally or changes nothing is undone.
  private List<Taken> settle() {
    var run = new ArrayList<Taken>();
    long key = key();
    int step = 0;
    while (!runs.containsKey(key) && step < subject.steps() && fuzzer.canContinue()) {
      var taken = tryStep(step, key);
      if (taken == null) {
        step++;
      } else {
        run.add(taken);
        key = key();
        step = 0; // the new state numbers its steps afresh
      }
    }
    int newSteps = run.size();
    if (runs.containsKey(key)) { // the walk has joined an earlier one
      run.addAll(runs.get(key));
      reused += run.size() - newSteps;
    } else if (fuzzer.canContinue()) { // every fair step is stalled
      resting.add(current, subject.nodes());
      credit++;
    } else if (subject.steps() > 0) { // a limit has cut the run short, so it cannot be reused
      credit--;
      return run;
    }
    for (int i = 0; i < newSteps; i++) {
      runs.put(run.get(i).key, run.subList(i, run.size()));
    }
    return run;
  }

  /// Takes a step if it is fair and not stalled. Returns null if it is not taken, or is undone.
  ///
  /// @param key the current state's [#key]
  private @Nullable Taken tryStep(int step, long key) {
    if (!isDue(subject.choice(step)) || subject.stutters(step)) {
      return null;
    }
    var taken = new Taken(current, key, subject.choice(step));
    take(step);
    if (subject.hasFailed()
        || Objects.equals(current.position.state, taken.before.position.state)) {
      resume(taken.before);
      return null;
    }
    return taken;
  }

  /// Returns a hash of the nodes, the spent budget, the enabled steps and the stalls. Unlike a
  /// saved state, it does not change when the subject frees its caches. It ignores the later
  /// messages of a channel, as [RestingStates] does.
  private long key() {
    long key = current.spentHash; // the parts are added, so that their order does not matter
    for (int step = 0; step < subject.steps(); step++) {
      key += mix(mix(0, subject.choice(step).name().hashCode()), 0);
    }
    for (var stall : current.stalls) {
      key += mix(mix(0, stall.step.name().hashCode()), stall.wholeChannel ? 1 : 2);
    }
    return mix(key, variables.hash(subject.nodes()));
  }

  /// Takes a step, and drops the stalls that hold nothing back after it.
  private void take(int index) {
    var step = subject.choice(index);
    fuzzer.take(index);
    long costHash = step.cost() == Move.FREE ? 0 : mix(mix(1, step.cost()), 0);
    int optionalSteps = current.optionalSteps + (step.owed() ? 0 : 1);
    var position = fuzzer.position();
    var stalls = current.stalls.stream().filter(this::holdsAnyStep).toList();
    current = new Point(position, current.spentHash + costHash, optionalSteps, stalls);
  }

  private boolean holdsAnyStep(Stall stall) {
    return enabledSteps().anyMatch(step -> stall.holds(subject.choice(step)));
  }

  private void resume(Point point) {
    current = point;
    fuzzer.resume(point.position);
  }

  private IntStream enabledSteps() {
    return IntStream.range(0, subject.steps());
  }

  private boolean oneIn(int odds) {
    return random.nextInt(odds) == 0;
  }

  /// Whether a step is weakly fair, and no stall holds it back.
  private boolean isDue(Choice step) {
    return step.owed() && current.stalls.stream().noneMatch(it -> it.holds(step));
  }

  /// Draws an action first, so that one with many steps does not crowd out the others.
  private <T> T drawByAction(List<T> all, Function<T, Choice> step) {
    var actions = all.stream().map(step).map(Choice::action).distinct().toList();
    var action = actions.get(random.nextInt(actions.size()));
    var chosen = all.stream().filter(it -> step.apply(it).action().equals(action)).toList();
    return chosen.get(random.nextInt(chosen.size()));
  }
}
