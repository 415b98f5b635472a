package tern.engine.moves;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.engine.store.PairTable;
import tern.engine.store.VectorTree;
import tern.engine.store.VectorWriter;
import tern.engine.system.IdleSteps;
import tern.engine.system.NumberedSteps;
import tern.engine.system.Prefetching;
import tern.engine.system.StateMachines;
import tern.engine.system.Thrown;

/// Enumerates the steps of one state at a time. It works on state vectors: arrays of ids that
/// encode the node values, the channel contents and the budget. Not thread-safe.
public final class Expander<S, N, M, E> implements StateView<S> {
  private final TransitionCache<S, N, M, E> cache;
  private final ThreadCache threadCache;
  private final VectorTree tree;
  private final VectorWriter writer;
  private final int nodeCount;
  private final int budgetPlace;
  private final boolean hasInboxes;

  /// The vector of the current state.
  private final int[] cells;

  /// The state vector of the successor that is being computed. At other times it has the same
  /// contents as `cells`.
  private final int[] next;

  /// The moves that each node takes without a message, and the id of the value that they belong to.
  private final PackedMoves[] ownMoves;

  private final int[] ownValueIds;

  /// The incoming channels of each node.
  private final int[][] incomingLinks;

  private final SleepTracker sleep;

  /// The helper that enumerates the steps of a state machine, or null for any other system.
  private final @Nullable MachineExpander<S, N, M, E> machine;

  /// The helper for a `NumberedMachine`, or null for any other system.
  private final @Nullable NumberedExpander<S> numbered;

  /// The reduction of a search without stale messages, or null.
  private final @Nullable Round round;

  private Round.Findings findings = new Round.Findings();

  /// The steps to skip in the current state; see [SleepSets].
  private long sleepSet;

  // The facts about the current state that `forEachStep` establishes.
  private @Nullable String failure;
  private final List<Thrown> thrown = new ArrayList<>();
  private long affordable;
  private boolean outside;
  private boolean hasStep; // one that is not idle

  private IdleSteps idleSteps = IdleSteps.NONE;

  /// The visitor that sets `hasStep`, or null if no step is idle.
  private @Nullable Visitor idleTest;

  // The step that is being visited. It is kept in fields, so that no step allocates an object.
  private final Trigger trigger;
  private int remainingMessages; // the id of the trigger's channel once its message is taken
  private int[] packed = new int[0]; // holds the step's move, at `offset`
  private int offset;

  /// A callback for the steps of a state.
  @FunctionalInterface
  public interface Visitor {
    /// Visits one step.
    ///
    /// @param event the id of the step's event
    /// @param fair whether the step is weakly fair
    /// @param next the successor's vector, which is only valid during this call
    /// @param changed the inner cells of the [VectorTree] that must be recomputed, as a bit set
    void step(int event, boolean fair, int[] next, long changed);

    /// Visits a step without computing its whole successor, because the exploration has already
    /// found that successor; see [SleepSets].
    ///
    /// @param next the successor's state vector, in which only the node values are valid
    default void skippedStep(int event, int[] next) {
      throw new IllegalStateException("a step is asleep, but this visitor expects no sleep set");
    }
  }

  public Expander(TransitionCache<S, N, M, E> cache) {
    this.cache = cache;
    this.threadCache = new ThreadCache(cache);
    this.tree = cache.tree;
    this.writer = new VectorWriter(tree);
    this.nodeCount = cache.nodeCount();
    this.budgetPlace = tree.places - 1;
    this.hasInboxes = cache.links().stream().anyMatch(Link::isInbox);
    this.cells = tree.unsetCells();
    this.next = new int[tree.cells()];
    this.ownMoves = new PackedMoves[nodeCount];
    this.ownValueIds = IntStream.generate(() -> Interner.ABSENT).limit(nodeCount).toArray();
    this.incomingLinks = new int[nodeCount][];
    this.sleep = new SleepTracker(cache, threadCache);
    this.trigger = new Trigger(cache);
    this.round = cache.round;
    this.machine =
        cache.machineCodec == null
            ? null
            : new MachineExpander<>(cache, cache.machineCodec, cells, this::recoverFromProtocol);
    this.numbered = cache.numbered == null ? null : new NumberedExpander<>(cache.numbered, tree);
    Arrays.setAll(incomingLinks, node -> linksInto(cache.links(), node));
  }

  private static int[] linksInto(List<Link> links, int node) {
    return IntStream.range(0, links.size()).filter(link -> links.get(link).to() == node).toArray();
  }

  /// Sets the rule by which a state is a [dead end][#isDeadEnd].
  public void setIdleSteps(IdleSteps rule) {
    int places = tree.places;
    idleSteps = rule;
    idleTest =
        rule.equals(IdleSteps.NONE)
            ? null
            : (event, fair, successor, changed) ->
                hasStep =
                    !rule.isIdle(
                        cache.event(event),
                        () -> Arrays.equals(cells, 0, places, successor, 0, places));
  }

  /// Makes an initial state the current state, and returns its compressed form (its root pair in
  /// the [VectorTree]).
  public long loadInitial(int start) {
    cache.initial(start, cells);
    long root = writer.write(cells);
    System.arraycopy(cells, 0, next, 0, cells.length);
    sleepSet = SleepSets.EMPTY;
    return root;
  }

  /// Decompresses a state and makes it the current state. `root` is its compressed form; see
  /// [VectorTree].
  public void load(long root) {
    tree.read(root, cells);
    System.arraycopy(cells, 0, next, 0, cells.length);
    sleepSet = SleepSets.EMPTY;
  }

  /// Makes a state that is not stored the current state. Call [#identifyNodes] before evaluating
  /// properties in it.
  public void loadVector(int[] vector) {
    System.arraycopy(vector, 0, cells, 0, vector.length);
    System.arraycopy(vector, 0, next, 0, vector.length);
    sleepSet = SleepSets.EMPTY;
  }

  /// Computes [#nodesId] for a state that is not stored, without storing the rest of the state.
  public void identifyNodes() {
    if (hasInboxes || machine != null) {
      return;
    }
    long aboveNodes = 0; // the inner cells that depend on a node
    for (int node = 0; node < nodeCount; node++) {
      aboveNodes |= tree.ancestors(node);
    }
    var _ = writer.write(cells, aboveNodes);
  }

  /// Compresses the state vector of a successor with the [VectorTree], and returns the compressed
  /// form. The arguments are those that a [Visitor] receives. Under symmetry reduction, the result
  /// is that of the successor's representative.
  public long root(int[] next, long changed) {
    var reduced = cache.reduced();
    int first = reduced == null ? NumberedStates.NONE : reduced.firstOf(successorClass());
    if (first != NumberedStates.NONE) {
      return tree.root().get(PairTable.FIRST_ID + first);
    }
    return cache.renamings == null
        ? writer.write(next, changed)
        : writer.write(cache.renamings.representative(next));
  }

  /// Returns the class of the successor that is being visited. Only if [TransitionCache#reduced].
  public int successorClass() {
    return Objects.requireNonNull(numbered).successorClass();
  }

  /// Announces the first `count` states of a batch to a system that is faster if it knows them.
  @SuppressWarnings("unchecked") // a system prefetches its own state type
  public void expect(StateBatch batch, int count) {
    if (numbered != null) {
      numbered.expect(batch.vectors, count);
    } else if (cache.system instanceof Prefetching<?> system) {
      var states = IntStream.range(0, count).mapToObj(it -> cache.state(batch.cells(it)));
      ((Prefetching<S>) system).prefetch(states.toList());
    }
  }

  /// Makes the state at `index` in a prefetched batch the current state.
  ///
  /// @param sleepSet the steps to skip in that state
  public void loadFromBatch(StateBatch batch, int index, long sleepSet) {
    this.sleepSet = sleepSet;
    System.arraycopy(batch.cells(index), 0, cells, 0, cells.length);
    System.arraycopy(cells, 0, next, 0, cells.length);
  }

  @Override
  public S state() {
    return machine == null
        ? cache.state(cells)
        : StateMachines.state(cache.system, machine.value());
  }

  @Override
  public @Nullable NodeFacts machineFacts() {
    if (numbered != null) {
      return NumberedExpander.FACTS;
    }
    return machine == null ? null : machine.facts();
  }

  @Override
  public boolean testNumbers(Predicate<S> test) {
    return Objects.requireNonNull(numbered).test(test);
  }

  @Override
  public boolean testNumbersOfStep(BiPredicate<S, S> test) {
    return Objects.requireNonNull(numbered).testStep(test);
  }

  @Override
  public boolean isWatched() {
    return machine == null || machine.isModifiable();
  }

  /// Returns the vector of the current state.
  @Override
  public int[] cells() {
    return cells;
  }

  @Override
  public int nodesId() {
    return hasInboxes ? NO_ID : cells[tree.left()];
  }

  @Override
  public boolean linksAreEmpty() {
    return cache.linksAreEmpty(cells);
  }

  /// Returns the name of the current state's fatal failure, or null. Valid after [#forEachStep].
  @Override
  public @Nullable String failure() {
    return failure;
  }

  /// Returns the exceptions that have been recorded in the current state. Valid after
  /// [#forEachStep].
  public List<Thrown> thrown() {
    return thrown;
  }

  @Override
  public boolean recover(String property, Throwable e) {
    if (!cache.catches(e)) {
      return false;
    }
    thrown.add(Thrown.of(property, e));
    return true;
  }

  /// Whether the current state is outside the bound. Valid after [#forEachStep].
  public boolean isOutside() {
    return outside;
  }

  /// Whether the current state is outside the bound, as it is taken to be if the bound throws.
  private boolean evaluateBound() {
    try {
      return numbered != null ? numbered.isOutside() : cache.isOutside(cells);
    } catch (Throwable e) {
      if (!recoverFromProtocol(e)) {
        throw e;
      }
      return true;
    }
  }

  @Override
  public boolean isDeadEnd() {
    return !hasStep
        && !outside
        && failure == null
        && thrown.stream().noneMatch(Thrown::isOfProtocol);
  }

  /// Returns the node that takes the step that is being visited.
  public int node() {
    return trigger.node;
  }

  /// Returns the cause of the step that is being visited.
  public MovePacker.Cause cause() {
    return new MovePacker.Cause(trigger.node, trigger.link, trigger.deliverable);
  }

  /// Returns the move of the step that is being visited.
  public PackedMoves.PackedMove move() {
    return new PackedMoves.PackedMove(packed, offset);
  }

  /// Returns the findings of a [Round] in the steps since the last call.
  public Round.Findings takeFindings() {
    var taken = findings;
    findings = new Round.Findings();
    return taken;
  }

  private void recordException(PackedMoves moves) {
    if (moves.thrown() != null) {
      thrown.add(moves.thrown());
    }
  }

  /// Returns the [sleep set][SleepSets] of the state that the step being visited leads to. Not for
  /// a state machine, which skips no steps. A [Round] has none, as it may drop the message of a
  /// sleeping step.
  public long successorSleepSet() {
    return round == null ? sleep.after(cells, trigger, packed, offset) : SleepSets.EMPTY;
  }

  /// Calls `visitor` with every step from the current state, and establishes the state's
  /// [#failure], [#thrown], [#isOutside] and [#isDeadEnd].
  ///
  /// @return whether a step may be weakly fair. This is also true outside the bound, where the
  ///   steps are not computed, so that such a state does not count as stuck.
  public boolean forEachStep(Visitor visitor) {
    failure = null;
    thrown.clear();
    hasStep = false;
    if (numbered != null) {
      return forEachNumberedStep(numbered, visitor);
    }
    outside = cache.isBounded() && evaluateBound();
    if (outside) {
      failure = cache.failure(cells);
      return true;
    }
    return machine != null ? forEachMachineStep(machine, visitor) : forEachNodeStep(visitor);
  }

  private boolean forEachNumberedStep(NumberedExpander<S> numbered, Visitor visitor) {
    numbered.load(cells);
    outside = cache.isBounded() && evaluateBound();
    if (outside) {
      return true;
    }
    NumberedSteps steps;
    try {
      steps = numbered.steps();
    } catch (RuntimeException e) {
      if (!recoverFromProtocol(e)) {
        throw e;
      }
      return false;
    }
    numbered.visit(steps, cells, next, visitor);
    hasStep = steps.count() > 0;
    return hasStep;
  }

  private boolean forEachMachineStep(MachineExpander<S, N, M, E> machine, Visitor visitor) {
    failure = cache.system.failure(machine.value()).orElse(null);
    if (failure != null) {
      return false;
    }
    var moves = machine.forEachStep(next, visitor);
    for (int i = 0; i < moves.size() && !hasStep; i++) {
      var move = moves.get(i);
      hasStep = !idleSteps.isIdle(move.event(), () -> move.next().equals(machine.value()));
    }
    return !moves.isEmpty() && moves.getFirst().owed(); // the weakly fair moves come first
  }

  private boolean forEachNodeStep(Visitor visitor) {
    for (int node = 0; node < nodeCount; node++) {
      if (ownValueIds[node] != cells[node]) {
        ownMoves[node] = cache.moves(node, cells[node]);
        ownValueIds[node] = cells[node];
      }
      if (failure == null) {
        failure = ownMoves[node].failure();
      }
    }
    if (failure != null) {
      return false;
    }
    affordable = cache.affordable(cells[budgetPlace]);
    sleep.begin(sleepSet);
    boolean anyFair = false;
    for (int node = 0; node < nodeCount; node++) {
      recordException(ownMoves[node]);
      anyFair |= visitOwnMoves(node, ownMoves[node].fair(), /* fair= */ true, visitor);
      for (int link : incomingLinks[node]) {
        anyFair |= visitReceipts(node, link, visitor);
      }
      visitOwnMoves(node, ownMoves[node].optional(), /* fair= */ false, visitor);
    }
    return anyFair;
  }

  /// Makes `node` the trigger, and [visits][#visitAffordable] moves that receive no message.
  private boolean visitOwnMoves(int node, int[] moves, boolean fair, Visitor visitor) {
    trigger.setSpontaneous(node, cells[node]);
    return visitAffordable(moves, fair, visitor);
  }

  /// Visits the steps in which `node` receives from one of its channels. Returns whether any is
  /// weakly fair.
  private boolean visitReceipts(int node, int link, Visitor visitor) {
    int content = cells[cache.linkPlace(link)];
    if (cache.isEmpty(content)) {
      return false;
    }
    boolean anyFair = false;
    var inbox = threadCache.inbox(link, cells[node], content);
    for (int i = 0; i < inbox.deliverables().length; i++) {
      trigger.setReceipt(node, cells[node], link, inbox.deliverables()[i]);
      remainingMessages = inbox.rests()[i];
      var receipts = threadCache.receive(link, trigger.value, trigger.deliverable);
      recordException(receipts);
      anyFair |= visitAffordable(receipts.fair(), /* fair= */ true, visitor);
      visitAffordable(receipts.optional(), /* fair= */ false, visitor);
    }
    return anyFair;
  }

  /// Passes to `visitor` each move for which enough budget is left, and returns whether there was
  /// such a move. `moves` holds the moves in the encoding of `PackedMoves`.
  private boolean visitAffordable(int[] moves, boolean fair, Visitor visitor) {
    boolean anyAffordable = false;
    packed = moves;
    for (offset = 0; offset < moves.length; offset = PackedMoves.end(moves, offset)) {
      if (BudgetTable.canPay(moves[offset + PackedMoves.COST], affordable)) {
        if (idleTest != null && !hasStep) {
          visitStep(fair, idleTest);
        }
        if (sleep.skips(moves, offset)) {
          visitSkipped(visitor);
        } else {
          visitStep(fair, visitor);
        }
        sleep.markDone(trigger, moves, offset);
        anyAffordable = true;
      }
    }
    hasStep |= anyAffordable && idleTest == null;
    return anyAffordable;
  }

  /// Passes the move at `offset` to `visitor` as a step whose successor is already known.
  private void visitSkipped(Visitor visitor) {
    int node = trigger.node;
    next[node] = packed[offset + PackedMoves.NEXT];
    visitor.skippedStep(packed[offset + PackedMoves.EVENT], next);
    next[node] = cells[node];
  }

  /// Applies the move at `offset` to `next`, passes the step to `visitor`, and resets `next`.
  private void visitStep(boolean fair, Visitor visitor) {
    int node = trigger.node;
    long changed = tree.ancestors(node);
    int cost = packed[offset + PackedMoves.COST];
    if (cost != Move.FREE) {
      next[budgetPlace] = cache.pay(cells[budgetPlace], cost);
      changed |= tree.ancestors(budgetPlace);
    }
    next[node] = packed[offset + PackedMoves.NEXT];
    if (trigger.hasMessage()) {
      next[trigger.place()] = remainingMessages;
      changed |= tree.ancestors(trigger.place());
    }
    int end = PackedMoves.end(packed, offset);
    try {
      for (int effect = PackedMoves.effects(offset);
          effect < end;
          effect += PackedMoves.EFFECT_SIZE) {
        int place = packed[effect + PackedMoves.EFFECT_PLACE];
        next[place] = threadCache.after(place, next[place], packed[effect + PackedMoves.EFFECT_ID]);
        changed |= tree.ancestors(place);
      }
    } catch (Throwable e) { // from NodeSystem.told
      if (!recoverFromProtocol(e)) {
        throw e;
      }
      System.arraycopy(cells, 0, next, 0, next.length);
      return;
    }
    visitor.step(packed[offset + PackedMoves.EVENT], fair, next, changed | dropStaleMessages());
    System.arraycopy(cells, 0, next, 0, next.length);
  }

  /// Lets a [Round] drop messages from `next`, and returns the inner cells that this changes. As a
  /// part of [#visitStep], this would make that method too long for the JIT compiler to inline.
  private long dropStaleMessages() {
    return round == null ? 0 : round.afterStep(cells, next, findings);
  }
}
