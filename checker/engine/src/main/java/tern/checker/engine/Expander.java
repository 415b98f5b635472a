package tern.checker.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.store.VectorTree;
import tern.checker.engine.store.VectorWriter;

/// Enumerates the steps of one state at a time. It works on state vectors: arrays of ids that
/// encode the node values, the channel contents and the budget. Not thread-safe.
final class Expander<S, N, M, E> implements StateView<S> {
  private final TransitionCache<S, N, M, E> cache;
  private final ThreadCache threadCache;
  private final VectorTree tree;
  private final VectorWriter writer;
  private final int nodes;
  private final int budget;
  private final boolean hasInboxes;

  /// The vector of the current state.
  private final int[] cells;

  /// The state vector of the successor that is being computed. At other times it has the same
  /// contents as `cells`.
  private final int[] next;

  /// The moves that each node takes without a message, and the id of the value that they belong to.
  private final PackedMoves[] own;

  private final int[] ownValues;
  private final int[][] into;
  private final SleepTracker sleep;
  private final @Nullable MachineExpander<S, N, M, E> machine;
  private long asleep;
  private @Nullable String failure;
  private final List<Thrown> thrown = new ArrayList<>();
  private long affordable;
  private boolean outside;
  private boolean hasStep;

  /// The node that takes the current step, and the message that it receives, if any. The next three
  /// fields also describe this step: `rest` is the id of the messages left in the channel, and the
  /// move is at `offset` in `packed`.
  private final Trigger trigger;

  private int rest;
  private int[] packed = new int[0];
  private int offset;

  /// A callback for the steps of a state.
  @FunctionalInterface
  interface Visitor {
    /// Visits one step.
    ///
    /// @param event the id of the step's event
    /// @param owed whether the step is weakly fair
    /// @param next the successor's vector, which is only valid during this call
    /// @param changed the inner cells of the [VectorTree] that must be recomputed, as a bit set
    void step(int event, boolean owed, int[] next, long changed);

    /// Visits a step without computing its whole successor, because the exploration has already
    /// found that successor; see [SleepSets].
    ///
    /// @param next the successor's state vector, in which only the node values are valid
    default void asleep(int event, int[] next) {
      throw new IllegalStateException("a step is asleep, but this visitor expects no sleep set");
    }
  }

  Expander(TransitionCache<S, N, M, E> cache) {
    this.cache = cache;
    this.threadCache = new ThreadCache(cache);
    this.tree = cache.tree;
    this.writer = new VectorWriter(tree);
    this.nodes = cache.nodeCount();
    this.budget = tree.places - 1;
    this.hasInboxes = cache.links().stream().anyMatch(Link::isInbox);
    this.cells = new int[tree.cells()];
    this.next = new int[tree.cells()];
    this.own = new PackedMoves[nodes];
    this.ownValues = IntStream.generate(() -> -1).limit(nodes).toArray();
    this.into = new int[nodes][];
    this.sleep = new SleepTracker(cache, threadCache);
    this.trigger = new Trigger(cache);
    this.machine =
        cache.components == null
            ? null
            : new MachineExpander<>(cache, cache.components, cells, e -> recover("", e));
    Arrays.setAll(into, node -> linksInto(cache.links(), node));
    Arrays.fill(cells, -1);
  }

  private static int[] linksInto(List<Link> links, int node) {
    return IntStream.range(0, links.size()).filter(link -> links.get(link).to() == node).toArray();
  }

  /// Makes an initial state the current state, and returns its compressed form (its root pair in
  /// the [VectorTree]).
  long loadInitial(int start) {
    cache.initial(start, cells);
    long root = writer.write(cells);
    System.arraycopy(cells, 0, next, 0, cells.length);
    asleep = 0;
    return root;
  }

  /// Decompresses a state and makes it the current state. `root` is its compressed form; see
  /// [VectorTree].
  void load(long root) {
    tree.read(root, cells);
    System.arraycopy(cells, 0, next, 0, cells.length);
    asleep = 0;
  }

  /// Makes a state that is not stored the current state. Call [#identifyNodes] before evaluating
  /// properties in it.
  void load(int[] vector) {
    System.arraycopy(vector, 0, cells, 0, vector.length);
    System.arraycopy(vector, 0, next, 0, vector.length);
    asleep = 0;
  }

  /// Computes [#together] for a state that is not stored, without storing the rest of the state.
  void identifyNodes() {
    long above = 0;
    for (int node = 0; node < nodes && !hasInboxes && machine == null; node++) {
      above |= tree.ancestors(node);
    }
    var unused = writer.write(cells, above);
  }

  /// Compresses the state vector of a successor with the [VectorTree], and returns the compressed
  /// form. The arguments are those that a [Visitor] receives. Under symmetry reduction, the result
  /// is that of the successor's representative.
  long root(int[] next, long changed) {
    return cache.renamings == null
        ? writer.write(next, changed)
        : writer.write(cache.renamings.representative(next));
  }

  /// Makes the state at `index` in a prefetched batch the current state.
  ///
  /// @param asleep the state's sleep set
  void load(StateBatch batch, int index, long asleep) {
    this.asleep = asleep;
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
    return machine == null ? null : machine.facts();
  }

  /// Returns the vector of the current state.
  @Override
  public int[] cells() {
    return cells;
  }

  @Override
  public int together() {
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
  List<Thrown> thrown() {
    return thrown;
  }

  @Override
  public boolean recover(String property, Throwable e) {
    return cache.catches(e) && thrown.add(Thrown.of(property, e));
  }

  /// Whether the current state is outside the [bound][Bounded]. Valid after [#forEachStep].
  boolean isOutside() {
    return outside;
  }

  private boolean testBound() {
    try {
      return cache.isOutside(cells);
    } catch (Throwable e) {
      if (!recover("", e)) {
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
  int node() {
    return trigger.node;
  }

  private PackedMoves noting(PackedMoves moves) {
    if (moves.thrown() != null) {
      thrown.add(moves.thrown());
    }
    return moves;
  }

  /// Returns the sleep set (the steps to skip; see [SleepSets]) for the state that the current step
  /// leads to. A state machine skips no steps, and passes on the id of the step's event instead.
  long asleepNext() {
    return machine != null ? machine.event() : sleep.after(cells, trigger, packed, offset);
  }

  /// Calls `visitor` with every step from the current state. Returns whether any is weakly fair. A
  /// state outside the bound has no steps, and the answer is true, as it is not known to be stuck.
  boolean forEachStep(Visitor visitor) {
    failure = null;
    thrown.clear();
    hasStep = false;
    outside = cache.isBounded() && testBound();
    if (outside) {
      failure = cache.failure(cells);
      return true;
    }
    if (machine != null) {
      failure = cache.system.failure(machine.value()).orElse(null);
      var moves = failure == null ? machine.forEachStep(next, visitor) : List.<Move<N, M, E>>of();
      hasStep = !moves.isEmpty();
      return hasStep && moves.getFirst().owed();
    }
    for (int node = 0; node < nodes; node++) {
      if (ownValues[node] != cells[node]) {
        own[node] = cache.moves(node, cells[node]);
        ownValues[node] = cells[node];
      }
      failure = failure == null ? own[node].failure() : failure;
    }
    if (failure != null) {
      return false;
    }
    affordable = cache.affordable(cells[budget]);
    sleep.begin(asleep);
    boolean owed = false;
    for (int node = 0; node < nodes; node++) {
      owed |= takeOwn(node, noting(own[node]).owed(), true, visitor);
      for (int link : into[node]) {
        owed |= receive(link, visitor);
      }
      takeOwn(node, own[node].others(), false, visitor);
    }
    return owed;
  }

  private boolean takeOwn(int node, int[] all, boolean owed, Visitor visitor) {
    trigger.node = node;
    trigger.value = cells[node];
    trigger.link = Trigger.NO_LINK;
    return takeAll(all, owed, visitor);
  }

  private boolean receive(int link, Visitor visitor) {
    int content = cells[nodes + link];
    if (cache.isEmpty(content)) {
      return false;
    }
    boolean owed = false;
    var inbox = threadCache.inbox(link, trigger.value, content);
    trigger.link = link;
    for (int i = 0; i < inbox.offers().length; i++) {
      trigger.offer = inbox.offers()[i];
      rest = inbox.rests()[i];
      var receipts = noting(threadCache.receive(link, trigger.value, trigger.offer));
      owed |= takeAll(receipts.owed(), true, visitor);
      takeAll(receipts.others(), false, visitor);
    }
    return owed;
  }

  /// Passes to `visitor` each move for which enough budget is left, and returns whether there was
  /// such a move. `all` holds the moves in the encoding of `PackedMoves`.
  private boolean takeAll(int[] all, boolean owed, Visitor visitor) {
    boolean some = false;
    packed = all;
    for (offset = 0; offset < all.length; offset = PackedMoves.end(all, offset)) {
      if ((BudgetTable.need(all[offset + PackedMoves.COST]) & affordable) != 0) {
        if (sleep.has(all, offset)) {
          leaveOut(visitor);
        } else {
          take(owed, visitor);
        }
        sleep.note(trigger, all, offset);
        some = true;
      }
    }
    hasStep |= some;
    return some;
  }

  private void leaveOut(Visitor visitor) {
    int node = trigger.node;
    next[node] = packed[offset + PackedMoves.NEXT];
    visitor.asleep(packed[offset + PackedMoves.EVENT], next);
    next[node] = cells[node];
  }

  private void take(boolean owed, Visitor visitor) {
    int node = trigger.node;
    long changed = tree.ancestors(node);
    int cost = packed[offset + PackedMoves.COST];
    if (cost != Move.FREE) {
      next[budget] = cache.pay(cells[budget], cost);
      changed |= tree.ancestors(budget);
    }
    next[node] = packed[offset + PackedMoves.NEXT];
    if (trigger.hasMessage()) {
      next[trigger.place()] = rest;
      changed |= tree.ancestors(trigger.place());
    }
    int end = PackedMoves.end(packed, offset);
    try {
      for (int effect = PackedMoves.effects(offset); effect < end; effect += 2) {
        int place = packed[effect];
        next[place] = threadCache.after(place, next[place], packed[effect + 1]);
        changed |= tree.ancestors(place);
      }
    } catch (Throwable e) { // from NodeSystem.told
      if (!recover("", e)) {
        throw e;
      }
      System.arraycopy(cells, 0, next, 0, next.length);
      return;
    }
    visitor.step(packed[offset + PackedMoves.EVENT], owed, next, changed);
    System.arraycopy(cells, 0, next, 0, next.length);
  }
}
