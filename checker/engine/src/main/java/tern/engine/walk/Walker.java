package tern.engine.walk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.moves.StateView;
import tern.engine.moves.TransitionCache;
import tern.engine.reflect.HashMixer;
import tern.engine.store.HeapMonitor;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Guard;
import tern.engine.system.Outline;
import tern.engine.system.Question;
import tern.engine.system.Renamed;
import tern.engine.system.SelfWalking;
import tern.engine.system.StepTexts;
import tern.engine.system.Subject;

/// Adapts a [NodeSystem] to the fuzzer's [Subject] interface. Like the explorer, it memoises each
/// node's moves, and it evaluates every question after every step. If there are several initial
/// states, the first step chooses one.
///
/// Of the steps of Tern's own systems, it hashes only the result of the one that is taken. With
/// `FairMoves`, a [WalkerView] also finds a step without listing the others.
public final class Walker<S, N, M, E> implements Subject {
  /// The heap usage at which the caches are discarded, unless half of the heap is less.
  private static final long MAX_CACHE_BYTES = 2L << 30;

  /// The state vector of a walker that has yet to choose an initial state.
  private static final int[] NOT_BEGUN = {};

  /// The index of the step that [#findFair] has returned last.
  private static final int FOUND = Integer.MAX_VALUE;

  private final Shared<S, N, M, E> shared;
  private final BitSet falses = new BitSet();

  /// The steps of the current state, or null until they are needed.
  private @Nullable EnabledMoves enabled;

  /// The step with the index [#FOUND].
  private @Nullable EnabledMove found;

  /// The state vector after that step.
  private int[] afterFound = NOT_BEGUN;

  /// The sources that [#findFair] has accepted last.
  private LongPredicate lastWanted = source -> true;

  /// The state that was last restored. A search returns to it before each of its steps.
  private @Nullable Restored lastRestored;

  private Saved current;

  /// The data that a walker shares with its forks.
  private static final class Shared<S, N, M, E> {
    private final List<Question<S, N>> questions;
    private final LivenessWatch<S> liveness;
    private final Supplier<WalkCache<S, N, M, E>> newWalkCache;
    private final @Nullable Census census;
    private final HeapMonitor heap =
        new HeapMonitor(Math.min(Runtime.getRuntime().maxMemory() / 2, MAX_CACHE_BYTES));
    private WalkCache<S, N, M, E> walkCache;

    /// The walkers that are still in use.
    private final Set<Walker<S, N, M, E>> walkers =
        Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    Shared(
        List<Question<S, N>> questions,
        LivenessWatch<S> liveness,
        Supplier<WalkCache<S, N, M, E>> newWalkCache,
        @Nullable Census census) {
      this.questions = questions;
      this.liveness = liveness;
      this.newWalkCache = newWalkCache;
      this.census = census;
      this.walkCache = newWalkCache.get();
    }
  }

  /// A snapshot of a walker: its state vector, and the names of the properties that are violated
  /// there. The vector is [#NOT_BEGUN] until an initial state is chosen.
  ///
  /// @param stamp the [WalkCache#stamp] of the cache whose ids the vector holds
  /// @param awaited the goals that the [LivenessWatch] awaits
  @SuppressWarnings("ArrayRecordComponent") // compared by content
  private record Saved(Object stamp, int[] cells, BitSet awaited, List<String> violated) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Saved saved
          && Arrays.equals(cells, saved.cells)
          && awaited.equals(saved.awaited);
    }

    @Override
    public int hashCode() {
      return Long.hashCode(Census.fingerprint(cells));
    }
  }

  /// A state with its steps.
  private record Restored(Saved state, EnabledMoves steps) {}

  /// Creates a walker in the initial state, for a system that lists its steps in the same order in
  /// every JVM.
  ///
  /// @param questions the properties that must hold in every state or step
  /// @param census counts the distinct states and steps reached, or null
  public Walker(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      Outline<N, M, E> outline,
      @Nullable Census census) {
    this(
        new Shared<>(
            questions,
            LivenessWatch.none(),
            () -> new WalkCache<>(system, questions, outline, /* texts= */ null),
            census));
  }

  /// Returns a walker in the initial state, for a user's system. It sorts the steps by `texts`, and
  /// goes on with the other steps if one throws.
  public static <S, N, M, E> Walker<S, N, M, E> sorting(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      LivenessWatch<S> liveness,
      Outline<N, M, E> outline,
      StepTexts<E> texts) {
    return new Walker<>(
        new Shared<S, N, M, E>(
            questions,
            liveness,
            () -> new WalkCache<>(Guard.of(system), questions, outline, texts),
            /* census= */ null));
  }

  private Walker(Shared<S, N, M, E> shared) {
    this.shared = shared;
    this.current = notBegun();
    shared.walkers.add(this);
    reset();
  }

  @Override
  public Walker<S, N, M, E> fork() {
    return new Walker<>(shared);
  }

  @Override
  public void tidy() {
    if (shared.heap.isTooSmallFor(0)) {
      forget();
    }
  }

  /// Discards all cached data. This does not change the course of any walk.
  void forget() {
    requireUnchanged();
    shared.walkCache = shared.newWalkCache.get();
    shared.walkers.forEach(Walker::dropState);
    if (shared.census != null) {
      shared.census.close();
    }
  }

  /// Drops all that refers to a former cache, and would keep it in memory.
  private void dropState() {
    current = notBegun();
    enabled = null;
    found = null;
    lastRestored = null;
    lastWanted = source -> true;
  }

  @Override
  public void requireUnchanged() {
    transitions().requireUnchanged();
  }

  @Override
  public void reset() {
    if (transitions().starts() == 1) {
      begin(0);
    } else {
      restore(notBegun());
    }
  }

  private Saved notBegun() {
    return new Saved(
        shared.walkCache.stamp, NOT_BEGUN, shared.liveness.atStart(), /* violated= */ List.of());
  }

  /// Goes to the initial state with the given index.
  private void begin(int start) {
    arrive(/* before= */ null, initialCells(start), /* lists= */ true);
  }

  private int[] initialCells(int start) {
    var cache = transitions();
    var cells = new int[cache.tree.places];
    cache.initial(start, cells);
    return cells;
  }

  private TransitionCache<S, N, M, E> transitions() {
    return shared.walkCache.cache;
  }

  /// Whether an initial state has been chosen.
  boolean hasBegun() {
    return current.cells.length > 0;
  }

  @Override
  public int steps() {
    return hasBegun() ? enabled().steps().size() : transitions().starts();
  }

  private EnabledMoves enabled() {
    if (enabled == null) {
      enabled = new EnabledMoves(shared.walkCache, current.cells);
    }
    return enabled;
  }

  EnabledMove step(int index) {
    return index == FOUND ? Objects.requireNonNull(found) : enabled().steps().get(index);
  }

  /// See [WalkerView#findFair].
  int findFair(LongPredicate bySource) {
    lastWanted = bySource;
    found = enabled().findFair(bySource, this::changes);
    return found == null ? NO_STEP : FOUND;
  }

  private boolean changes(EnabledMove step) {
    afterFound = step.next(transitions(), current.cells);
    return !Arrays.equals(afterFound, current.cells);
  }

  int[] cells() {
    return current.cells;
  }

  WalkCache<S, N, M, E> walkCache() {
    return shared.walkCache;
  }

  /// Whether it may take milliseconds to list the steps of a state.
  public boolean isSlow() {
    return transitions().system instanceof SelfWalking;
  }

  /// Returns the system's own random walks, or null unless it has some that check every property.
  public @Nullable SelfWalking<?> ownWalks() {
    return transitions().system instanceof SelfWalking<?> system && system.checks(properties())
        ? system
        : null;
  }

  /// Returns the names of the properties that this walker checks in each state or step.
  public List<String> properties() {
    return shared.questions.stream().map(Question::name).toList();
  }

  /// Whether the current state is this state of one of the [#ownWalks].
  public boolean isIn(Object state) {
    return hasBegun() && state.equals(transitions().state(current.cells));
  }

  /// Returns the index of a step that leads to a state of one of the [#ownWalks], or [#NO_STEP].
  public int findTo(Object state) {
    return IntStream.range(0, steps())
        .filter(step -> state.equals(transitions().state(cellsAfter(step))))
        .findFirst()
        .orElse(NO_STEP);
  }

  private int[] cellsAfter(int step) {
    return hasBegun()
        ? step(step).next(transitions(), current.cells)
        : initialCells(shared.walkCache.starts[step]);
  }

  @Override
  public Choice choice(int step) {
    if (hasBegun()) {
      return step(step).choice();
    }
    var name = shared.walkCache.order == null ? listedStart(step) : StepOrder.sortedStart(step);
    return StepOrder.startChoice(name, step);
  }

  /// Names the choice of an initial state by its position in the system's own list.
  private String listedStart(int step) {
    return StepOrder.listedStart(shared.walkCache.starts[step]);
  }

  @Override
  public IntStream startsToCheck() {
    if (transitions().starts() == 1) {
      return IntStream.empty();
    }
    return transitions().system instanceof SelfWalking<?> system
        ? system.suspectStarts().mapToInt(it -> it.map(this::findTo).orElse(NO_STEP))
        : IntStream.range(0, transitions().starts());
  }

  @Override
  public int find(String name) {
    return hasBegun() || shared.walkCache.order == null
        ? Subject.super.find(name)
        : StepOrder.findSortedStart(name, steps());
  }

  @Override
  public int resolve(String stored) {
    int step = Subject.super.resolve(stored);
    var order = shared.walkCache.order;
    if (step != NO_STEP || order == null) {
      return step;
    }
    if (!hasBegun()) {
      return IntStream.range(0, steps()).mapToObj(this::listedStart).toList().indexOf(stored);
    }
    var steps = enabled().steps();
    step =
        StepOrder.formerNames(steps, order.texts, EnabledMove::listed, this::event).indexOf(stored);
    return step != NO_STEP ? step : resolveByEffect(stored, order.texts);
  }

  private E event(EnabledMove step) {
    return transitions().event(step.event());
  }

  /// Returns the index of a step that has the effect of the one that was called `stored` before the
  /// system was [Renamed], or [#NO_STEP].
  private int resolveByEffect(String stored, StepTexts<E> texts) {
    var former =
        Renamed.former(transitions().system)
            .map(it -> Guard.from(it, nodes(), /* links= */ List.of(), /* budget= */ List.of()))
            .map(it ->
                sorting(
                    it,
                    /* questions= */ List.of(),
                    LivenessWatch.none(),
                    shared.walkCache.summaries,
                    texts))
            .filter(it -> it.resolve(stored) != NO_STEP)
            .findFirst()
            .orElse(null);
    if (former == null) {
      return NO_STEP;
    }
    former.take(former.resolve(stored));
    var cache = transitions();
    var successors =
        enabled().steps().stream().map(it -> cache.nodes(it.next(cache, current.cells)));
    return successors.toList().indexOf(former.nodes());
  }

  @Override
  public boolean stutters(int step) {
    return hasBegun() && step(step).stutters(transitions().nodeCount(), current.cells);
  }

  @Override
  public void take(int step) {
    if (!hasBegun()) {
      begin(shared.walkCache.starts[step]);
      return;
    }
    var taken = step(step);
    int[] next = step == FOUND ? afterFound : taken.next(transitions(), current.cells);
    if (shared.census != null) {
      shared.census.add(current.cells, taken.choice().key(), next);
    }
    arrive(current.cells, next, /* lists= */ step != FOUND || !shared.walkCache.moves.isLazy());
  }

  /// Makes `cells` the current state, and evaluates the questions on it and on the step to it.
  ///
  /// @param before the previous state, or null if `cells` is an initial state
  /// @param lists whether to list the steps at once, in case the protocol throws
  private void arrive(int @Nullable [] before, int[] cells, boolean lists) {
    enabled = new EnabledMoves(shared.walkCache, cells);
    if (lists) {
      var _ = enabled.steps();
    }
    var violations = enabled.violations;
    var evaluator = shared.walkCache.evaluator;
    falses.clear();
    try {
      boolean hasFairStep = !evaluator.asksAtRest() || enabled.hasFairStep(lastWanted);
      var position = new Position(cells, enabled);
      evaluator.checkState(position, hasFairStep, falses);
      if (before == null) {
        evaluator.checkStart(cells, falses);
      } else {
        evaluator.checkStep(before, cells, position, falses);
      }
    } catch (Throwable e) {
      violations.addOfProtocol(e);
    }
    for (int i = falses.nextSetBit(0); i >= 0; i = falses.nextSetBit(i + 1)) {
      violations.add(shared.questions.get(i).name());
    }
    var awaited = before == null ? shared.liveness.atStart() : current.awaited;
    if (!shared.liveness.goals().isEmpty()) {
      awaited =
          shared.liveness.after(
              awaited, () -> transitions().state(cells), enabled.isEnd(), violations);
    }
    current = new Saved(shared.walkCache.stamp, cells, awaited, violations.names());
  }

  /// Decodes a state vector. Empty if [NodeSystem#state] throws.
  private Optional<S> stateOf(int[] cells) {
    try {
      return Optional.of(transitions().state(cells));
    } catch (Throwable e) {
      CurrentViolations.requireViolation(e);
      return Optional.empty();
    }
  }

  @Override
  public List<String> violated() {
    if (enabled == null || !enabled.hasFailed()) {
      return current.violated;
    }
    // If the steps were listed after the arrival, the protocol may have thrown only then.
    var all = Stream.concat(current.violated.stream(), enabled.violations.names().stream());
    return all.distinct().toList();
  }

  @Override
  public @Nullable Throwable exception(String violation) {
    return hasBegun() ? enabled().violations.exception(violation) : null;
  }

  @Override
  public boolean hasFailed() {
    return !violated().isEmpty() && steps() == 0 && enabled().hasFailed();
  }

  @Override
  public long outline() {
    long hash = 0;
    int budgetPlace = current.cells.length - 1;
    for (int place = 0; place < budgetPlace; place++) {
      hash = HashMixer.mix(hash, shared.walkCache.outline(place, current.cells[place]));
    }
    return hash;
  }

  @Override
  public long detail(int node) {
    int budgetPlace = current.cells.length - 1;
    return HashMixer.mix(
        HashMixer.mix(node, shared.walkCache.detail(node, current.cells[node])),
        shared.walkCache.detail(budgetPlace, current.cells[budgetPlace]));
  }

  private List<N> nodes() {
    var cache = transitions();
    return IntStream.range(0, hasBegun() ? cache.nodeCount() : 0)
        .mapToObj(node -> cache.value(node, current.cells[node]))
        .toList();
  }

  @Override
  public Optional<Object> state() {
    return hasBegun() ? Optional.of(transitions().state(current.cells)) : Optional.empty();
  }

  @Override
  public Object save() {
    return current;
  }

  @Override
  public boolean restore(Object saved) {
    if (!(saved instanceof Saved state && state.stamp.equals(shared.walkCache.stamp))) {
      return false;
    }
    current = state;
    enabled = null;
    if (lastRestored != null && lastRestored.state.equals(state)) {
      enabled = lastRestored.steps;
    } else if (hasBegun()) {
      lastRestored = new Restored(state, enabled());
    }
    return true;
  }

  /// Replays a schedule of step names from the start, and returns the resulting path. The path ends
  /// before the first state for which [NodeSystem#state] throws.
  ///
  /// @throws IllegalArgumentException if a step is not enabled
  public Path<S, E> path(List<String> schedule) {
    reset();
    var cache = transitions();
    int firstMove = hasBegun() ? 0 : 1; // otherwise the first name chooses the initial state
    if (!hasBegun()) {
      begin(schedule.isEmpty() ? 0 : shared.walkCache.starts[require(schedule, 0)]);
    }
    var initial = cache.state(current.cells);
    var steps = new ArrayList<Step<S, E>>();
    boolean isUnbroken = true;
    for (int i = firstMove; i < schedule.size(); i++) {
      int step = require(schedule, i);
      var event = cache.event(step(step).event());
      take(step);
      if (isUnbroken) {
        var state = stateOf(current.cells);
        state.ifPresent(it -> steps.add(new Step<>(event, it)));
        isUnbroken = state.isPresent();
      }
    }
    return new Path<>(initial, steps);
  }

  /// The state at which the walker is arriving, as the `PropertyEvaluator` reads it.
  private final class Position implements StateView<S> {
    private final int[] cells;
    private final EnabledMoves moves;

    Position(int[] cells, EnabledMoves moves) {
      this.cells = cells;
      this.moves = moves;
    }

    @Override
    public int[] cells() {
      return cells;
    }

    @Override
    public int nodesId() {
      return shared.walkCache.nodesId(cells);
    }

    @Override
    public boolean linksAreEmpty() {
      return transitions().linksAreEmpty(cells);
    }

    @Override
    public @Nullable String failure() {
      return moves.failure();
    }

    @Override
    public boolean isDeadEnd() {
      return moves.isDeadEnd(shared.walkCache.evaluator.idleSteps());
    }

    @Override
    public boolean recover(String property, Throwable e) {
      moves.violations.add(property, e);
      return true;
    }

    @Override
    public S state() {
      return transitions().state(cells);
    }
  }
}
