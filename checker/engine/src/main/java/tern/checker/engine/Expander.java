package tern.checker.engine;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the steps of one state after the other; for one thread.
final class Expander<S, N, M, E> implements StateView<S> {
  private final TransitionCache<S, N, M, E> cache;
  private final ThreadCache threadCache;
  private final VectorTree tree;
  private final VectorWriter writer;
  private final int nodes;
  private final int budget;

  /// The state at hand.
  private final int[] cells;

  /// The state after a step; the same as `cells` between steps.
  private final int[] next;

  private final PackedMoves[] own;
  private final int[][] into;
  private final SleepTracker sleep;
  private long asleep;
  private @Nullable String failure;
  private long affordable;

  /// The step at hand: what it is taken at, what is left of a link then, and its turn.
  private final Trigger trigger;

  private int rest;
  private int[] packed = new int[0];
  private int offset;

  /// Takes the steps in turn.
  @FunctionalInterface
  interface Visitor {
    /// Takes one.
    ///
    /// @param event the number of what happens
    /// @param owed whether it must happen in time
    /// @param next the places of the vector after it, to be read at once
    /// @param changed the inner cells above those that are others than before, as bits
    void step(int event, boolean owed, int[] next, long changed);

    /// Takes one that is asleep.
    ///
    /// @param next the places of the vector after it, of which only those of the nodes are right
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
    this.cells = new int[tree.cells()];
    this.next = new int[tree.cells()];
    this.own = new PackedMoves[nodes];
    this.into = new int[nodes][];
    this.sleep = new SleepTracker(cache, threadCache);
    this.trigger = new Trigger(cache);
    Arrays.setAll(into, node -> linksInto(cache.links(), node));
    Arrays.fill(cells, -1);
  }

  private static int[] linksInto(List<Link> links, int node) {
    return IntStream.range(0, links.size()).filter(link -> links.get(link).to() == node).toArray();
  }

  /// Puts an initial state at hand.
  long loadInitial(int start) {
    cache.initial(start, cells);
    long root = writer.write(cells);
    System.arraycopy(cells, 0, next, 0, cells.length);
    asleep = 0;
    return root;
  }

  /// Puts a state at hand, given by its root.
  void load(long root) {
    tree.read(root, cells);
    System.arraycopy(cells, 0, next, 0, cells.length);
    asleep = 0;
  }

  /// The root of the vector that a visitor is given.
  long root(int[] next, long changed) {
    return writer.write(next, changed);
  }

  /// Puts a state at hand, which was read before.
  ///
  /// @param asleep its sleep set
  void load(StateBatch batch, int index, long asleep) {
    this.asleep = asleep;
    System.arraycopy(batch.cells(index), 0, cells, 0, cells.length);
    System.arraycopy(cells, 0, next, 0, cells.length);
  }

  @Override
  public S state() {
    return cache.state(cells);
  }

  /// The cells of the state at hand.
  @Override
  public int[] cells() {
    return cells;
  }

  @Override
  public int together() {
    return cells[tree.left()];
  }

  @Override
  public boolean linksAreEmpty() {
    return cache.linksAreEmpty(cells);
  }

  /// What went wrong so badly in the state at hand, whose steps were asked for, that there are
  /// none.
  @Override
  public @Nullable String failure() {
    return failure;
  }

  /// The sleep set of the state that the step at hand leads to.
  long asleepNext() {
    return sleep.after(cells, trigger, packed, offset);
  }

  /// Calls `visitor` with every step from the state at hand; returns whether one of them is owed.
  boolean forEachStep(Visitor visitor) {
    failure = null;
    for (int node = 0; node < nodes; node++) {
      own[node] = cache.moves(node, cells[node]);
      failure = failure == null ? own[node].failure() : failure;
    }
    if (failure != null) {
      return false;
    }
    affordable = cache.affordable(cells[budget]);
    sleep.begin(asleep);
    boolean owed = false;
    for (int node = 0; node < nodes; node++) {
      owed |= takeOwn(node, own[node].owed(), true, visitor);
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
    var inbox = cache.inbox(link, content);
    trigger.link = link;
    for (int i = 0; i < inbox.offers().length; i++) {
      trigger.offer = inbox.offers()[i];
      rest = inbox.rests()[i];
      var receipts = threadCache.receive(link, trigger.value, trigger.offer);
      owed |= takeAll(receipts.owed(), true, visitor);
      takeAll(receipts.others(), false, visitor);
    }
    return owed;
  }

  /// Takes all these turns but for those that can't be paid; returns whether there are any.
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
    long changed = tree.above(node);
    int cost = packed[offset + PackedMoves.COST];
    if (cost != Move.FREE) {
      next[budget] = cache.pay(cells[budget], cost);
      changed |= tree.above(budget);
    }
    next[node] = packed[offset + PackedMoves.NEXT];
    if (trigger.hasMessage()) {
      next[trigger.place()] = rest;
      changed |= tree.above(trigger.place());
    }
    int end = PackedMoves.end(packed, offset);
    for (int effect = PackedMoves.effects(offset); effect < end; effect += 2) {
      int place = packed[effect];
      next[place] = threadCache.after(place, next[place], packed[effect + 1]);
      changed |= tree.above(place);
    }
    visitor.step(packed[offset + PackedMoves.EVENT], owed, next, changed);
    System.arraycopy(cells, 0, next, 0, next.length);
  }
}
