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
  /// @param spent a hash of the budget that the steps to the state have used
  /// @param optional the number of those steps that are not fair
  record Point(Corpus.Entry position, long spent, int optional, List<Stall> stalls) {
    Point with(List<Stall> others) {
      return new Point(position, spent, optional, others);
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
          /* spent= */ 0,
          /* optional= */ 0,
          List.of());
  private RestingStates resting;
  private Point at = start;

  /// A number that rises when the system comes to rest, and falls when a walk reaches its limit.
  private long credit = 32;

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
      stall(byAction(run, Taken::step));
      var rest = settle();
      run = !rest.isEmpty() && random.nextBoolean() ? rest : run;
    }
    return reused;
  }

  /// Takes an optional step or ends a stall, if there is either.
  private void disturb() {
    var optional = steps().filter(it -> !subject.choice(it).owed()).boxed().toList();
    if (!at.stalls.isEmpty() && (optional.isEmpty() || oneIn(END_STALL_ODDS))) {
      var stalls = new ArrayList<>(at.stalls);
      stalls.remove(random.nextInt(stalls.size()));
      at = at.with(stalls);
    } else if (!optional.isEmpty() && fuzzer.canContinue()) {
      take(byAction(optional, subject::choice));
    }
  }

  /// Undoes a step and stalls it, sometimes with all steps of its action, such as a broadcast.
  private void stall(Taken taken) {
    resume(taken.before);
    var stalls = new ArrayList<>(at.stalls);
    boolean wholeAction = oneIn(WHOLE_ACTION_ODDS);
    steps()
        .mapToObj(subject::choice)
        .filter(it ->
            wholeAction
                ? isDue(it) && it.action().equals(taken.step.action())
                : it.equals(taken.step))
        .forEach(it -> stalls.add(new Stall(it, oneIn(WHOLE_CHANNEL_ODDS))));
    at = at.with(stalls);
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
        step = 0;
      }
    }
    int taken = run.size();
    if (runs.containsKey(key)) {
      run.addAll(runs.get(key));
      reused += run.size() - taken;
    } else if (fuzzer.canContinue()) {
      resting.add(at, subject.nodes());
      credit++;
    } else if (subject.steps() > 0) {
      credit--;
      return run;
    }
    for (int i = 0; i < taken; i++) {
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
    var taken = new Taken(at, key, subject.choice(step));
    take(step);
    if (subject.hasFailed() || Objects.equals(at.position.state, taken.before.position.state)) {
      resume(taken.before);
      return null;
    }
    return taken;
  }

  /// Returns a hash of the nodes, the spent budget, the enabled steps and the stalls. Unlike a
  /// saved state, it does not change when the subject frees its caches. It ignores the later
  /// messages of a channel, as [RestingStates] does.
  private long key() {
    long key = at.spent;
    for (int step = 0; step < subject.steps(); step++) {
      key += mix(mix(0, subject.choice(step).name().hashCode()), 0);
    }
    for (var stall : at.stalls) {
      key += mix(mix(0, stall.step.name().hashCode()), stall.wholeChannel ? 1 : 2);
    }
    return mix(key, variables.hash(subject.nodes()));
  }

  /// Takes a step, and drops the stalls that hold nothing back after it.
  private void take(int index) {
    var step = subject.choice(index);
    fuzzer.take(index);
    at =
        new Point(
            fuzzer.position(),
            at.spent + (step.cost() == Move.FREE ? 0 : mix(mix(1, step.cost()), 0)),
            at.optional + (step.owed() ? 0 : 1),
            at.stalls.stream()
                .filter(it -> steps().anyMatch(i -> it.holds(subject.choice(i))))
                .toList());
  }

  private void resume(Point point) {
    at = point;
    fuzzer.resume(point.position);
  }

  private IntStream steps() {
    return IntStream.range(0, subject.steps());
  }

  private boolean oneIn(int odds) {
    return random.nextInt(odds) == 0;
  }

  /// Whether a step is weakly fair, and no stall holds it back.
  private boolean isDue(Choice step) {
    return step.owed() && at.stalls.stream().noneMatch(it -> it.holds(step));
  }

  /// Draws an action first, so that one with many steps does not crowd out the others.
  private <T> T byAction(List<T> all, Function<T, Choice> step) {
    var actions = all.stream().map(step).map(Choice::action).distinct().toList();
    var action = actions.get(random.nextInt(actions.size()));
    var chosen = all.stream().filter(it -> step.apply(it).action().equals(action)).toList();
    return chosen.get(random.nextInt(chosen.size()));
  }
}
