package tern.engine.walk;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.reflect.Details;
import tern.engine.reflect.HashMixer;
import tern.engine.reflect.Immutability;
import tern.engine.store.CacheSlots;
import tern.engine.system.ChangeWatch;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Guard;
import tern.engine.system.MutationFingerprint;
import tern.engine.system.Outline;
import tern.engine.system.PropertyGuard;
import tern.engine.system.Question;
import tern.engine.system.StateMachines;
import tern.engine.system.StepTexts;
import tern.engine.system.Subject;
import tern.engine.usercode.Watchdog;
import tern.engine.walk.MachineChoices.Option;

/// Adapts a [state machine][StateMachines] to the fuzzer's [Subject] interface. It takes the same
/// walks as a [Walker], but hashes only the states that it visits, and remembers only the latest.
public final class MachineWalker<S, N, M, E> implements Subject {
  /// The name of a state in error messages.
  private static final String STATE = "a state";

  private static final int RECENT_BITS = 12;
  private static final long NOT_COMPUTED = 0;

  /// The snapshot of a walker that has yet to choose an initial state.
  private static final Object NOT_BEGUN = new Object();

  private final Shared<S, N, M, E> shared;
  private final MachineChoices<N, E> choices;

  /// The current state, or null until an initial state is chosen.
  private @Nullable Position<N, E> current;

  /// The goals that the [LivenessWatch] awaits.
  private BitSet awaited = new BitSet();

  /// The violations that the watch has found in the current state.
  private final CurrentViolations ofLiveness = new CurrentViolations();

  /// A direct-mapped cache of visited states, which gives way when memory is short.
  private SoftReference<@Nullable Position<N, E>[]> recent = new SoftReference<>(null);

  /// Whether the protocol has put a modifiable value into a step.
  private boolean sawModifiable;

  /// The data that a walker shares with its forks.
  ///
  /// @param starts the initial states, in the order in which the first step lists them
  private record Shared<S, N, M, E>(
      NodeSystem<S, N, M, E> system,
      List<Predicate<S>> bounds,
      List<Question<S, N>> questions,
      LivenessWatch<S> liveness,
      Outline<N, M, E> outline,
      StepTexts<E> texts,
      List<Start<N>> starts,
      ChangeWatch watch) {}

  /// An initial state.
  ///
  /// @param sortKey the text by which the initial states are sorted
  /// @param listIndex the state's position in the system's own list
  private record Start<N>(N value, long fingerprint, String sortKey, int listIndex) {}

  /// A snapshot of a walker.
  private record Snapshot<N>(SavedState<N> state, BitSet awaited) {}

  /// A visited state, with its steps and its violations.
  private static final class Position<N, E> {
    private final SavedState<N> saved;
    private final CurrentViolations violations = new CurrentViolations();

    /// The result of `violations.names()`, which is asked for after every step.
    private List<String> violationNames = List.of();

    private List<Option<N, E>> enabled = List.of();
    private boolean failed;

    /// Whether no successor has a modifiable part.
    private boolean hasConstantSteps;

    /// Whether the state is within the bound, has no failure, and can no longer change.
    private boolean isEnd;

    /// The result of [Subject#outline], once it has been needed.
    private long outline = NOT_COMPUTED;

    Position(SavedState<N> saved) {
      this.saved = saved;
    }
  }

  /// Returns a walker in the initial state. [StateMachines#applyTo] must accept the arguments.
  ///
  /// @param questions the invariants, without properties of steps
  public static <S, N, M, E> MachineWalker<S, N, M, E> of(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      LivenessWatch<S> liveness,
      Outline<N, M, E> outline,
      StepTexts<E> texts) {
    PropertyGuard.requireDistinct(questions.stream().map(Question::name).toList());
    var guarded = Guard.of(system);
    var values =
        Details.distinct(guarded.starts().stream().map(List::getFirst), Watchdog::noteProgress);
    var starts = new ArrayList<Start<N>>();
    for (var value : values) {
      Watchdog.noteProgress();
      var sortKey = values.size() > 1 ? texts.contents(value) : ""; // one state needs no sorting
      starts.add(new Start<>(value, MutationFingerprint.of(value), sortKey, starts.size()));
    }
    starts.sort(Comparator.comparing(Start::sortKey));
    var bounds = Bounded.of(guarded);
    return new MachineWalker<>(
        new Shared<>(
            guarded, bounds, questions, liveness, outline, texts, starts, new ChangeWatch()));
  }

  private MachineWalker(Shared<S, N, M, E> shared) {
    this.shared = shared;
    this.choices =
        new MachineChoices<>(
            shared.outline.event(), shared.texts, shared.watch, shared.starts.size());
    reset();
  }

  @Override
  public Subject fork() {
    return new MachineWalker<>(shared);
  }

  @Override
  public void requireUnchanged() {
    shared.watch.requireUnchanged();
  }

  @Override
  public void reset() {
    boolean hasForgottenNames = choices.tidy();
    if (hasForgottenNames) {
      recent.clear(); // the visited states hold choices with the old keys
    }
    current = null;
    if (shared.starts.size() == 1) {
      take(0); // chooses the only initial state
    }
  }

  @Override
  public int steps() {
    return current == null ? shared.starts.size() : current.enabled.size();
  }

  @Override
  public Choice choice(int step) {
    return current == null
        ? StepOrder.startChoice(StepOrder.sortedStart(step), step)
        : current.enabled.get(step).choice;
  }

  @Override
  public IntStream startsToCheck() {
    return IntStream.range(0, shared.starts.size() > 1 ? shared.starts.size() : 0);
  }

  @Override
  public int find(String name) {
    return current == null ? StepOrder.findSortedStart(name, steps()) : Subject.super.find(name);
  }

  @Override
  public int resolve(String stored) {
    int step = Subject.super.resolve(stored);
    if (step != NO_STEP) {
      return step;
    }
    var former =
        current == null
            ? shared.starts.stream().map(it -> StepOrder.listedStart(it.listIndex)).toList()
            : choices.formerNames(current.enabled);
    return former.indexOf(stored);
  }

  @Override
  public boolean stutters(int step) {
    return current != null && current.enabled.get(step).leadsBackTo(current.saved.value());
  }

  @Override
  public void take(int step) {
    N value;
    if (current == null) {
      var start = shared.starts.get(step);
      value = start.value;
      awaited = shared.liveness.atStart();
      ChangeWatch.requireUnchanged(STATE, value, start.fingerprint);
    } else {
      value = current.enabled.get(step).move.next();
    }
    try {
      if (current == null) {
        visit(SavedState.of(value, /* isConstant= */ false));
      } else {
        follow(current.enabled.get(step), current.hasConstantSteps);
      }
    } catch (Throwable e) { // from the state's hashCode or equals
      CurrentViolations.requireViolation(e);
      current = new Position<>(SavedState.ofUnreadable(value));
      current.violationNames = List.of(current.violations.addOfProtocol(e));
      current.failed = true;
      ofLiveness.clear();
    }
  }

  /// Visits the state after a step. Only a modifiable one is read again each time.
  private void follow(Option<N, E> option, boolean isConstant) {
    var next = option.next != null ? option.next : SavedState.of(option.move.next(), isConstant);
    visit(next);
    var reached = Objects.requireNonNull(current).saved;
    option.next = next.isConstant() && reached.isConstant() ? reached : null;
  }

  /// Makes `state` the current state, and examines it unless it has been visited recently.
  @SuppressWarnings("unchecked")
  private void visit(SavedState<N> state) {
    var table = recent.get();
    if (table == null) {
      table = (Position<N, E>[]) new Position<?, ?>[1 << RECENT_BITS];
      recent = new SoftReference<>(table);
    }
    int slot = CacheSlots.of(state.hash(), RECENT_BITS);
    var known = table[slot];
    if (known != null && known.saved.equals(state)) {
      ChangeWatch.requireUnchanged(STATE, known.saved.value(), known.saved.fingerprint());
      current = known;
    } else {
      current = examine(state);
      table[slot] = current;
      shared.watch.add(STATE, state.value(), state.fingerprint());
    }
    if (!shared.liveness.goals().isEmpty()) {
      ofLiveness.clear();
      awaited =
          shared.liveness.after(
              awaited,
              () -> StateMachines.state(shared.system, state.value()),
              current.isEnd,
              ofLiveness);
    }
  }

  /// Lists the steps from a state, and evaluates the questions on it.
  private Position<N, E> examine(SavedState<N> state) {
    var system = shared.system;
    var position = new Position<N, E>(state);
    var violations = position.violations;
    boolean outside = false;
    try {
      var failure = system.failure(state.value());
      failure.ifPresent(violations::add);
      outside =
          !shared.bounds.isEmpty()
              && PropertyGuard.excludes(shared.bounds, StateMachines.state(system, state.value()));
      if (failure.isEmpty() && !outside) {
        position.enabled = choices.sorted(moves(state, violations));
        position.hasConstantSteps = !sawModifiable && state.isConstant();
        position.isEnd =
            !shared.liveness.goals().isEmpty()
                && violations.names().isEmpty()
                && position.enabled.stream().allMatch(it -> it.leadsBackTo(state.value()));
      }
    } catch (Throwable e) {
      violations.addOfProtocol(e);
    }
    position.failed = position.enabled.isEmpty() && !violations.names().isEmpty();
    if (!shared.questions.isEmpty()) {
      boolean isDeadEnd = position.enabled.isEmpty() && !position.failed && !outside;
      checkQuestions(state, isDeadEnd, violations);
    }
    position.violationNames = violations.names();
    return position;
  }

  /// Calls the protocol. A call that neither receives nor returns a modifiable value needs no
  /// watch. If it returns one unexpectedly, it is repeated.
  private List<Move<N, M, E>> moves(SavedState<N> state, CurrentViolations violations) {
    boolean watched = sawModifiable || !state.isConstant();
    var moves = StateMachines.moves(shared.system, state.value(), violations::recover, watched);
    for (int i = 0; !watched && i < moves.size(); i++) {
      var move = moves.get(i);
      if (!Immutability.isConstant(move.event())
          || !Immutability.isConstant(move.next(), state.value())) {
        sawModifiable = true;
        return moves(state, violations);
      }
    }
    return moves;
  }

  /// Adds the exceptions of the questions to `violations`, and then the questions that are false.
  @SuppressWarnings("ReferenceEquality") // most protocols return the value itself as their state
  private void checkQuestions(
      SavedState<N> saved, boolean isDeadEnd, CurrentViolations violations) {
    var falses = new ArrayList<String>(0);
    try {
      var state = StateMachines.state(shared.system, saved.value());
      long fingerprint =
          state == saved.value() ? saved.fingerprint() : MutationFingerprint.of(state);
      for (var question : shared.questions) {
        try {
          boolean applies = isDeadEnd || question.scope() instanceof Question.OfState;
          if (applies
              && !PropertyGuard.test(
                  question.name(), question.ofWholeState(), state, fingerprint)) {
            falses.add(question.name());
          }
        } catch (Throwable e) {
          violations.add(question.name(), e);
        }
      }
    } catch (Throwable e) {
      violations.addOfProtocol(e);
    }
    falses.forEach(violations::add);
  }

  @Override
  public List<String> violated() {
    if (current == null) {
      return List.of();
    }
    var unmet = ofLiveness.names();
    return unmet.isEmpty()
        ? current.violationNames
        : Stream.concat(current.violationNames.stream(), unmet.stream()).toList();
  }

  @Override
  public @Nullable Throwable exception(String violation) {
    var thrown = current == null ? null : current.violations.exception(violation);
    return thrown != null ? thrown : ofLiveness.exception(violation);
  }

  @Override
  public boolean hasFailed() {
    return current != null && current.failed;
  }

  @Override
  public long outline() {
    if (current != null && current.outline == NOT_COMPUTED) {
      current.outline =
          HashMixer.mix(0, shared.outline.node().apply(current.saved.value()).hashCode());
    }
    return current == null ? 0 : current.outline;
  }

  /// Returns the same number as a [Walker], because corpora store it.
  @Override
  public long detail(int node) {
    int detail =
        current == null ? 0 : shared.outline.detail().apply(current.saved.value()).hashCode();
    int emptyBudget = List.of().hashCode();
    return HashMixer.mix(HashMixer.mix(node, detail), emptyBudget);
  }

  @Override
  public Optional<Object> state() {
    return Optional.ofNullable(current)
        .map(it -> StateMachines.state(shared.system, it.saved.value()));
  }

  @Override
  public Object save() {
    return current == null ? NOT_BEGUN : new Snapshot<>(current.saved, awaited);
  }

  @Override
  @SuppressWarnings("unchecked")
  public boolean restore(Object snapshot) {
    if (snapshot instanceof Snapshot<?>(var saved, var goals)) {
      awaited = goals;
      ChangeWatch.requireUnchanged(STATE, saved.value(), saved.fingerprint());
      visit((SavedState<N>) saved);
    } else {
      current = null;
    }
    return true;
  }

  /// Replays a schedule of step names from the start, and returns the resulting path. The path ends
  /// before the first state for which [NodeSystem#state] throws.
  ///
  /// @throws IllegalArgumentException if a step is not enabled
  public Path<S, E> path(List<String> schedule) {
    reset();
    int firstMove = current == null ? 1 : 0; // the first name may choose the initial state
    if (current == null) {
      take(schedule.isEmpty() ? firstListedStart() : require(schedule, 0));
    }
    var initial = StateMachines.state(shared.system, Objects.requireNonNull(current).saved.value());
    var steps = new ArrayList<Step<S, E>>();
    boolean isUnbroken = true;
    for (int i = firstMove; i < schedule.size(); i++) {
      int step = require(schedule, i);
      var move = Objects.requireNonNull(current).enabled.get(step).move;
      take(step);
      try {
        if (isUnbroken) {
          steps.add(new Step<>(move.event(), StateMachines.state(shared.system, move.next())));
        }
      } catch (Throwable e) {
        CurrentViolations.requireViolation(e);
        isUnbroken = false;
      }
    }
    return new Path<>(initial, steps);
  }

  /// Returns the step that chooses the initial state which the system lists first.
  private int firstListedStart() {
    return IntStream.range(0, shared.starts.size())
        .filter(step -> shared.starts.get(step).listIndex == 0)
        .findFirst()
        .orElseThrow();
  }
}
