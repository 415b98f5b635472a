package tern.checker.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.guard.Guard;
import tern.checker.engine.reflect.Hashes;
import tern.checker.engine.store.HeapMonitor;

/// Adapts a [NodeSystem] to the fuzzer's [Subject] interface. Like the explorer, it memoises each
/// node's moves, and it evaluates every question after every step. If there are several initial
/// states, the first step chooses one.
@Internal
public final class Walker<S, N, M, E> implements Subject {
  private static final String INIT = "Init";

  private final Shared<S, N, M, E> shared;
  private final List<EnabledMove> enabled = new ArrayList<>();
  private final BitSet falses = new BitSet();
  private final CurrentViolations violated = new CurrentViolations();

  /// While the steps of a state are listed, the number of steps so far with each name.
  private int[] namesakes = new int[0];

  /// The state that was last restored. A search returns to it before each of its steps.
  private @Nullable Restored restored;

  private Saved at;
  private boolean owed;
  private boolean failed;
  private boolean outside;
  private @Nullable String failure;

  /// The data that a walker shares with its forks.
  private static final class Shared<S, N, M, E> {
    private final List<Question<S, N>> questions;
    private final Supplier<WalkCache<S, N, M, E>> newTables;
    private final @Nullable Census census;
    private final HeapMonitor heap =
        new HeapMonitor(Math.min(Runtime.getRuntime().maxMemory() / 2, 2L << 30));
    private WalkCache<S, N, M, E> tables;

    /// Returns a walker at the given nodes that uses the former names, if the system is [Renamed].
    private Function<List<N>, Optional<Walker<S, N, M, E>>> former = nodes -> Optional.empty();

    Shared(
        List<Question<S, N>> questions,
        Supplier<WalkCache<S, N, M, E>> newTables,
        @Nullable Census census) {
      this.questions = questions;
      this.newTables = newTables;
      this.census = census;
      this.tables = newTables.get();
    }
  }

  /// A snapshot of a walker: its state vector, and the names of the properties that are violated
  /// there. The vector is empty until an initial state is chosen.
  @SuppressWarnings("ArrayRecordComponent") // compared by content
  private record Saved(Object stamp, int[] cells, List<String> violated) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Saved saved && Arrays.equals(cells, saved.cells);
    }

    @Override
    public int hashCode() {
      return Long.hashCode(Census.fingerprint(cells));
    }
  }

  /// A state within the bound in which nothing fails or throws, with its steps.
  private record Restored(Saved state, List<EnabledMove> enabled, boolean owed) {}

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
    this(new Shared<>(questions, () -> new WalkCache<>(system, questions, outline, null), census));
  }

  /// Returns a walker in the initial state, for a user's system. It sorts the steps by `texts`, and
  /// goes on with the other steps if one throws.
  public static <S, N, M, E> Walker<S, N, M, E> sorting(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      Outline<N, M, E> outline,
      StepTexts<E> texts) {
    var shared =
        new Shared<S, N, M, E>(
            questions, () -> new WalkCache<>(Guard.of(system), questions, outline, texts), null);
    shared.former =
        nodes ->
            Renamed.former(system)
                .map(it -> Guard.from(it, nodes, List.of(), List.of()))
                .map(it -> sorting(it, List.of(), outline, texts));
    return new Walker<>(shared);
  }

  private Walker(Shared<S, N, M, E> shared) {
    this.shared = shared;
    this.at = new Saved(shared.tables.stamp, new int[0], List.of());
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
    shared.tables = shared.newTables.get();
    if (shared.census != null) {
      shared.census.close();
    }
  }

  @Override
  public void requireUnchanged() {
    shared.tables.cache.requireUnchanged();
  }

  @Override
  public void reset() {
    if (shared.tables.cache.starts() == 1) {
      begin(0);
    } else {
      restore(new Saved(shared.tables.stamp, new int[0], List.of()));
    }
  }

  private void begin(int start) {
    var cache = shared.tables.cache;
    var cells = new int[cache.tree.places];
    cache.initial(start, cells);
    arrive(null, cells);
  }

  private boolean hasBegun() {
    return at.cells.length > 0;
  }

  @Override
  public int steps() {
    return hasBegun() ? enabled.size() : shared.tables.cache.starts();
  }

  @Override
  public Choice choice(int step) {
    if (hasBegun()) {
      return enabled.get(step).choice();
    }
    var name = shared.tables.order == null ? listedStart(step) : StepOrder.outcome(INIT, step);
    return new Choice(name, INIT, step, step, 0, Move.FREE, true);
  }

  private String listedStart(int step) {
    return INIT + " #" + (shared.tables.starts[step] + 1);
  }

  @Override
  public int resolve(String stored) {
    int step = Subject.super.resolve(stored);
    var order = shared.tables.order;
    if (step >= 0 || order == null) {
      return step;
    }
    var former =
        hasBegun()
            ? order.formerNames(enabled)
            : IntStream.range(0, steps()).mapToObj(this::listedStart).toList();
    return former.contains(stored) || !hasBegun() ? former.indexOf(stored) : renamed(stored);
  }

  /// Returns the index of a step that has the effect of the one that was once called `stored`.
  private int renamed(String stored) {
    var former = shared.former.apply(nodes()).orElse(null);
    int step = former == null ? -1 : former.resolve(stored);
    if (former == null || step < 0) {
      return -1;
    }
    former.take(step);
    var cache = shared.tables.cache;
    var successors = enabled.stream().map(it -> cache.nodes(it.next(cache, at.cells)));
    return successors.toList().indexOf(former.nodes());
  }

  @Override
  public boolean stutters(int step) {
    if (!hasBegun()) {
      return false;
    }
    var it = enabled.get(step);
    return it.packed()[it.offset() + PackedMoves.NEXT] == at.cells[it.choice().node()]
        && (it.link() == Trigger.NO_LINK
            || it.rest() == at.cells[shared.tables.cache.nodeCount() + it.link()])
        && it.choice().cost() == Move.FREE
        && PackedMoves.effects(it.offset()) == PackedMoves.end(it.packed(), it.offset());
  }

  @Override
  public void take(int step) {
    if (!hasBegun()) {
      begin(shared.tables.starts[step]);
      return;
    }
    int[] next = enabled.get(step).next(shared.tables.cache, at.cells);
    if (shared.census != null) {
      shared.census.add(at.cells, step, next);
    }
    arrive(at.cells, next);
  }

  private void arrive(int @Nullable [] before, int[] cells) {
    list(cells);
    var evaluator = shared.tables.evaluator;
    falses.clear();
    try {
      var position = new Position(cells);
      evaluator.checkState(position, owed, falses);
      if (before == null) {
        evaluator.checkStart(cells, falses);
      } else {
        evaluator.checkStep(before, cells, position, falses);
      }
    } catch (Throwable e) {
      violated.add("", e);
    }
    for (int i = falses.nextSetBit(0); i >= 0; i = falses.nextSetBit(i + 1)) {
      violated.add(shared.questions.get(i).name());
    }
    at = new Saved(shared.tables.stamp, cells, violated.names());
  }

  /// Decodes a state vector. Empty if [NodeSystem#state] throws.
  private Optional<S> stateOf(int[] cells) {
    try {
      return Optional.of(shared.tables.cache.state(cells));
    } catch (Throwable e) {
      CurrentViolations.requireViolation(e);
      return Optional.empty();
    }
  }

  private void clear() {
    enabled.clear();
    violated.clear();
    owed = false;
    failed = false;
    outside = false;
    failure = null;
  }

  private void list(int[] cells) {
    clear();
    try {
      outside = cells.length > 0 && isOutside(cells);
      if (outside) {
        owed = true; // the state is not known to be stuck
        failure = shared.tables.cache.failure(cells);
      } else if (cells.length > 0) {
        listMoves(cells);
      }
      if (failure != null) {
        violated.add(failure);
      }
    } catch (Throwable e) {
      failure = violated.add("", e);
    }
    enabled.forEach(step -> namesakes[step.name()] = 0);
    if (failure != null) {
      Arrays.fill(namesakes, 0);
      enabled.clear();
    }
    failed = enabled.isEmpty() && !violated.names().isEmpty();
  }

  /// Whether a state is outside the bound, as it is taken to be if the bound throws.
  private boolean isOutside(int[] cells) {
    try {
      return shared.tables.cache.isOutside(cells);
    } catch (Throwable e) {
      return violated.recover(e);
    }
  }

  private void listMoves(int[] cells) {
    var cache = shared.tables.cache;
    int nodes = cache.nodeCount();
    long affordable = cache.affordable(cells[cells.length - 1]);
    for (int node = 0; node < nodes && failure == null; node++) {
      var own = cache.moves(node, cells[node]);
      failure = own.failure();
      add(own, new Source(node, Trigger.NO_LINK, -1, 0), affordable, cells);
    }
    if (failure != null) {
      violated.clear(); // a step that cannot be taken throws nothing
    }
    for (int link = 0; link < cache.links().size() && failure == null; link++) {
      if (!cache.isEmpty(cells[nodes + link])) {
        int node = cache.links().get(link).to();
        var inbox = cache.inbox(link, cells[nodes + link]);
        for (int i = 0; i < inbox.offers().length; i++) {
          int offer = inbox.offers()[i];
          var source = new Source(node, link, cache.sender(link, offer), inbox.rests()[i]);
          add(cache.receive(link, cells[node], offer), source, affordable, cells);
        }
      }
    }
  }

  /// The node that moves and the message that it receives, as in a [EnabledMove].
  private record Source(int node, int link, int sender, int rest) {}

  private void add(PackedMoves packed, Source source, long affordable, int[] cells) {
    if (packed.thrown() != null) {
      violated.add(packed.thrown());
    }
    int first = enabled.size();
    add(packed.owed(), true, source, affordable);
    add(packed.others(), false, source, affordable);
    var order = shared.tables.order;
    for (int step = first; order != null && step < enabled.size(); step++) {
      if (throwsInTold(enabled.get(step), cells)) {
        enabled.remove(step--);
      }
    }
    if (order != null && enabled.size() > first + 1) {
      order.sort(enabled, first, cells);
    }
  }

  /// Whether [NodeSystem#told] throws for a step. The violation then belongs to the state before
  /// the step, as it does if [NodeSystem#moves] throws.
  private boolean throwsInTold(EnabledMove step, int[] cells) {
    try {
      if (step.tells(shared.tables.cache.nodeCount())) {
        var unused = step.next(shared.tables.cache, cells);
      }
      return false;
    } catch (Throwable e) {
      violated.add("", e);
      namesakes[step.name()]--;
      return true;
    }
  }

  private void add(int[] packed, boolean fair, Source source, long affordable) {
    for (int offset = 0; offset < packed.length; offset = PackedMoves.end(packed, offset)) {
      int cost = packed[offset + PackedMoves.COST];
      if ((BudgetTable.need(cost) & affordable) != 0) {
        int event = packed[offset + PackedMoves.EVENT];
        int name = shared.tables.name(event);
        if (name >= namesakes.length) {
          namesakes = Arrays.copyOf(namesakes, 2 * name + 1);
        }
        int twins = namesakes[name]++;
        enabled.add(
            new EnabledMove(
                shared.tables.choice(
                    source.node, source.link, source.sender, event, twins, cost, fair),
                name,
                enabled.size(),
                packed,
                offset,
                source.link,
                source.sender,
                source.rest));
        owed |= fair;
      }
    }
  }

  @Override
  public List<String> violated() {
    return at.violated;
  }

  @Override
  public @Nullable Throwable exception(String violation) {
    return violated.exception(violation);
  }

  @Override
  public boolean hasFailed() {
    return failed;
  }

  @Override
  public long outline() {
    long hash = 0;
    for (int place = 0; place < at.cells.length - 1; place++) {
      hash = Hashes.mix(hash, shared.tables.outline(place, at.cells[place]));
    }
    return hash;
  }

  @Override
  public long detail(int node) {
    int budget = at.cells.length - 1;
    return Hashes.mix(
        Hashes.mix(node, shared.tables.detail(node, at.cells[node])),
        shared.tables.detail(budget, at.cells[budget]));
  }

  @Override
  public List<N> nodes() {
    var cache = shared.tables.cache;
    return IntStream.range(0, hasBegun() ? cache.nodeCount() : 0)
        .mapToObj(node -> cache.value(node, at.cells[node]))
        .toList();
  }

  @Override
  public Object save() {
    return at;
  }

  @Override
  public boolean restore(Object saved) {
    if (!(saved instanceof Saved state && state.stamp.equals(shared.tables.stamp))) {
      return false;
    }
    at = state;
    if (restored != null
        && restored.state.stamp.equals(state.stamp)
        && restored.state.equals(state)) {
      clear();
      enabled.addAll(restored.enabled);
      owed = restored.owed;
    } else {
      list(state.cells);
      boolean plain = !outside && violated.names().isEmpty();
      restored = plain ? new Restored(state, List.copyOf(enabled), owed) : null;
    }
    return true;
  }

  /// Replays a schedule of step names from the start, and returns the resulting path. The path ends
  /// before the first state for which [NodeSystem#state] throws.
  ///
  /// @throws IllegalArgumentException if a step is not enabled
  public Path<S, E> path(List<String> schedule) {
    reset();
    var cache = shared.tables.cache;
    int first = hasBegun() ? 0 : 1;
    if (!hasBegun()) {
      begin(schedule.isEmpty() ? 0 : shared.tables.starts[require(schedule, 0)]);
    }
    var initial = cache.state(at.cells);
    var steps = new ArrayList<Step<S, E>>();
    for (int i = first; i < schedule.size(); i++) {
      int step = require(schedule, i);
      var event = cache.event(enabled.get(step).event());
      take(step);
      if (steps.size() == i - first) {
        stateOf(at.cells).ifPresent(state -> steps.add(new Step<>(event, state)));
      }
    }
    return new Path<>(initial, steps);
  }

  private final class Position implements StateView<S> {
    private final int[] cells;

    Position(int[] cells) {
      this.cells = cells;
    }

    @Override
    public int[] cells() {
      return cells;
    }

    @Override
    public int together() {
      return shared.tables.together(cells);
    }

    @Override
    public boolean linksAreEmpty() {
      return shared.tables.cache.linksAreEmpty(cells);
    }

    @Override
    public @Nullable String failure() {
      return failure;
    }

    @Override
    public boolean isDeadEnd() {
      return enabled.isEmpty() && !failed && !outside;
    }

    @Override
    public boolean recover(String property, Throwable e) {
      violated.add(property, e);
      return true;
    }

    @Override
    public S state() {
      return shared.tables.cache.state(cells);
    }
  }
}
