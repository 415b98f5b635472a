package tern.engine.fuzz;

import static tern.engine.reflect.Shape.mix;
import static tern.engine.system.Subject.NO_STEP;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.engine.Move;
import tern.engine.fuzz.RestingStates.Hold;
import tern.engine.fuzz.RestingStates.Point;
import tern.engine.fuzz.RestingStates.Rest;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.store.PairTable;
import tern.engine.system.Subject;
import tern.engine.walk.CachedMove;
import tern.engine.walk.WalkerView;

/// The part of guided fuzzing that seeks the bugs of a message that stays in flight for long. It
/// searches the *resting states*: those in which every fair step is held back.
///
/// An *episode* resumes a resting state, takes an optional step or ends a hold, and runs the fair
/// steps in a fixed order until the system rests again. It then goes back to one of those steps,
/// and holds it, ends a hold, or takes an optional step instead.
///
/// Most holds only block their episode. The useful ones are those for which nobody waits, so that
/// few steps follow when they end. That number of steps is the state's *debt*. The search prefers
/// states of low debt, and learns which moves lead to them.
final class HoldSearch {
  /// The number of states and hashes, over all threads, at which the search starts afresh.
  private static final int CAPACITY = 1_000_000;

  /// The number of threads beyond which the share of each in [#CAPACITY] no longer shrinks.
  private static final int MAX_SHARES = 8;

  /// The number of holds at which a deviation ends one, rather than add another.
  private static final int MAX_HOLDS = 3;

  /// The greatest debt and number of holds of a state whose moves are held systematically.
  private static final int MAX_DEBT_TO_EXPAND = 4;

  private static final int MAX_HOLDS_TO_EXPAND = 1;

  /// The number of runs that may reach the limit of a walk before any has come to rest.
  private static final int INITIAL_CREDIT = 32;

  /// The greatest number of episodes of a walk from the initial state.
  private static final int MAX_EPISODES = 16;

  /// The number of steps among which a deviation looks for one that nobody waits for.
  private static final int MAX_DRAWS = 12;

  // The probabilities of the random decisions.
  private static final double RESTART = 0.002;
  private static final double BEGIN_BY_RELEASE = 1 / 6.0;
  private static final double DEVIATE_AGAIN = 0.6;
  private static final double INJECT = 0.4;
  private static final double INJECT_AGAIN = 1 / 3.0;
  private static final double RELEASE = 1 / 3.0;
  private static final double PREFER_UNAWAITED = 1 / 3.0;
  private static final double HOLD_A_SECOND = 0.25;

  /// A fair step, and the state in which it was taken.
  private record Taken(Point before, CachedMove move) {}

  private final Stepper stepper;
  private final Subject subject;
  private final WalkerView view;
  private final SplittableRandom random;
  private final int capacity;
  private final Point start =
      new Point(Corpus.Entry.withoutCoverage(SchedulePrefix.START, /* state= */ null), List.of());

  private RestingStates resting;

  /// The [contexts][#context] in which a move has been held.
  private PairTable tried = new PairTable();

  /// The [behaviours][WalkerView#behaviour] of the moves that have been held at low debt.
  private PairTable unawaited = new PairTable();

  /// The holds of the current state.
  private List<Hold> holds = List.of();

  /// The debt of the resting state that was reached last.
  private int debt;

  /// A number that rises when the system comes to rest, and falls when a run reaches the limit of a
  /// walk. The search [applies][#applies] while it is positive.
  private long credit = INITIAL_CREDIT;

  HoldSearch(Stepper stepper, WalkerView view, int threads, SplittableRandom random) {
    this.stepper = stepper;
    this.subject = stepper.subject;
    this.view = view;
    this.random = random;
    this.capacity = CAPACITY / Math.min(threads, MAX_SHARES);
    this.resting = new RestingStates(view, random);
  }

  /// Whether the system usually comes to rest. A fair timer without a budget prevents that.
  boolean applies() {
    return credit > 0;
  }

  /// Whether most steps are taken without listing the others.
  boolean isLazy() {
    return view.isLazy();
  }

  /// Continues the search from one state.
  WalkStatistics walk(int maxLength) {
    stepper.beginWalk(maxLength, /* measuresCoverage= */ false);
    if (resting.size() + tried.size() > capacity) {
      resting = new RestingStates(view, random);
      tried = new PairTable();
      unawaited = new PairTable();
    }
    if (resting.isEmpty() || happens(RESTART)) {
      walkFromStart();
    } else {
      resting.visit(this::expand, rest -> episode(rest.point), stepper::events);
    }
    return new WalkStatistics(stepper.eventsOfWalk(), stepper.isCutOff(), SchedulePrefix.START);
  }

  private void walkFromStart() {
    resume(start);
    if (view.hasBegun() || (stepper.canTake() && take(random.nextInt(subject.steps())))) {
      deviate(settle());
      for (int i = 0; i < MAX_EPISODES && !subject.hasFailed(); i++) {
        episode(here());
      }
    }
  }

  /// Begins every episode of a state. If its debt is low, also holds each of their steps that has
  /// never been held, or for which nobody has waited before.
  private void expand(Rest rest) {
    var run = new ArrayList<Taken>();
    resume(rest.point);
    for (int step : optionalSteps(_ -> true)) {
      resume(rest.point);
      if (take(step)) {
        run.addAll(settle());
      }
    }
    for (var hold : rest.point.holds()) {
      resume(rest.point);
      end(hold);
      run.addAll(settle());
    }
    for (var taken : rest.debt <= MAX_DEBT_TO_EXPAND ? run : List.<Taken>of()) {
      if (taken.before.holds().size() <= MAX_HOLDS_TO_EXPAND && isWorthHolding(taken)) {
        var _ = hold(taken);
      }
    }
  }

  private boolean isWorthHolding(Taken taken) {
    return tried.find(context(taken)) == PairTable.ABSENT
        || (isUnawaited(taken) && (taken.before.holds().isEmpty() || happens(HOLD_A_SECOND)));
  }

  private boolean isUnawaited(Taken taken) {
    return unawaited.find(view.behaviour(taken.move)) != PairTable.ABSENT;
  }

  /// Returns a hash of what a step does, of its node's phases, and of the number of holds.
  private long context(Taken taken) {
    long ofMove = mix(view.behaviour(taken.move), view.start(taken.move).coarse());
    return mix(ofMove, taken.before.holds().size());
  }

  private void episode(Point from) {
    resume(from);
    if ((holds.isEmpty() || !happens(BEGIN_BY_RELEASE)) && inject()) {
      deviate(settle());
    } else if (!holds.isEmpty()) {
      end(any(holds));
      deviate(settle());
    }
  }

  /// Takes a few deviations from a run of fair steps, each from the run that the last has led to.
  private void deviate(List<Taken> first) {
    var run = first;
    while (!run.isEmpty()) {
      var next = deviation(run);
      run = next.isEmpty() ? run : next;
      if (!happens(DEVIATE_AGAIN)) {
        return;
      }
    }
  }

  /// Goes back to a step of a run, does something else there, and returns the run that follows.
  private List<Taken> deviation(List<Taken> run) {
    var taken = any(run);
    resume(taken.before);
    if (happens(INJECT) && inject()) {
      return settle();
    }
    if (!holds.isEmpty() && (holds.size() >= MAX_HOLDS || happens(RELEASE))) {
      var hold = any(holds);
      int step = stepOf(hold);
      end(hold);
      return step == NO_STEP || take(step) ? settle() : List.of();
    }
    int draws = happens(PREFER_UNAWAITED) ? MAX_DRAWS : 0;
    for (int i = 0; i < draws && !isUnawaited(taken); i++) {
      taken = any(run);
    }
    return hold(taken);
  }

  /// Takes an optional step, and returns false if there is none. Sometimes more steps that use the
  /// same budget or none follow at once, as when two nodes fail together.
  private boolean inject() {
    var optional = optionalSteps(_ -> true);
    if (optional.isEmpty()) {
      return false;
    }
    int step = drawByAction(optional);
    int cost = subject.choice(step).cost();
    while (take(step) && happens(INJECT_AGAIN)) {
      optional = optionalSteps(other -> other == cost || other == Move.FREE);
      if (optional.isEmpty()) {
        break;
      }
      step = any(optional);
    }
    return true;
  }

  /// Undoes a step and holds it back. Returns the run that follows.
  private List<Taken> hold(Taken taken) {
    var unused = tried.intern(context(taken));
    resume(taken.before);
    var hold = new Hold(taken.move.source(), taken.move.link());
    holds = Stream.concat(holds.stream(), Stream.of(hold)).toList();
    debt = Integer.MAX_VALUE;
    var run = settle();
    if (RestingStates.isLow(debt, taken.before.holds().size() + 1)) {
      unused = unawaited.intern(view.behaviour(taken.move));
    }
    return run;
  }

  /// Takes fair steps until all are held back, saves that state, and returns the steps. The state
  /// before a fair step that uses a budget, such as a timeout, is saved too.
  private List<Taken> settle() {
    var run = new ArrayList<Taken>();
    while (!subject.hasFailed() && stepper.canTake()) {
      view.readNodes();
      endHolds(hold -> hold.link() >= 0 && !view.hasMessage(hold.link(), hold.source()));
      int step = view.findFair(this::isNotHeld);
      if (step == NO_STEP) {
        endHolds(hold -> hold.link() < 0 && stepOf(hold) == NO_STEP);
        credit++;
        save();
        return run;
      }
      if (subject.choice(step).cost() != Move.FREE) {
        save();
        step = view.findFair(this::isNotHeld);
      }
      if (stepper.canTake()) {
        run.add(new Taken(here(), view.move(step)));
        var _ = take(step);
      }
    }
    credit -= stepper.isAtMaxLength() && !run.isEmpty() ? 1 : 0;
    return run;
  }

  private void save() {
    if (subject.hasFailed()) {
      return;
    }
    long actions = 0;
    for (var hold : holds) {
      int step = stepOf(hold);
      actions += mix(1, step == NO_STEP ? 0 : subject.choice(step).action().hashCode());
    }
    var point = here();
    debt = resting.add(point, actions, () -> measureDebt(point));
  }

  private int measureDebt(Point point) {
    holds = List.of();
    int steps = settle().size();
    resume(point);
    return steps;
  }

  private boolean isNotHeld(long source) {
    for (int i = 0; i < holds.size(); i++) {
      if (holds.get(i).source() == source) {
        return false;
      }
    }
    return true;
  }

  /// Returns a step that a hold keeps back, or [Subject#NO_STEP].
  private int stepOf(Hold hold) {
    return view.findFair(source -> source == hold.source());
  }

  private void end(Hold hold) {
    endHolds(hold::equals);
  }

  private void endHolds(Predicate<Hold> ends) {
    for (var hold : holds) {
      if (ends.test(hold)) {
        holds = holds.stream().filter(it -> !it.equals(hold)).toList();
      }
    }
  }

  /// Returns the steps that a run of fair steps may leave out, and whose cost passes a test: those
  /// that are optional, use a budget, or skip messages.
  private List<Integer> optionalSteps(IntPredicate byCost) {
    return IntStream.range(0, subject.steps())
        .filter(step -> {
          var choice = subject.choice(step);
          return (!choice.owed() || choice.cost() != Move.FREE || view.skips(step))
              && byCost.test(choice.cost())
              && !subject.stutters(step);
        })
        .boxed()
        .toList();
  }

  /// Takes a step if the limits allow it, and returns whether they do.
  private boolean take(int step) {
    boolean canTake = stepper.canTake();
    if (canTake) {
      stepper.take(step);
    }
    return canTake;
  }

  private Point here() {
    return new Point(stepper.position(), holds);
  }

  private void resume(Point point) {
    holds = point.holds();
    stepper.resume(point.position());
  }

  private boolean happens(double probability) {
    return random.nextDouble() < probability;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /// Draws an action first, so that one with many steps does not crowd out the others.
  private int drawByAction(List<Integer> steps) {
    var action = any(steps.stream().map(it -> subject.choice(it).action()).distinct().toList());
    return any(steps.stream().filter(it -> subject.choice(it).action().equals(action)).toList());
  }
}
