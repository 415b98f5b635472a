package tern.checker.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A [NodeSystem] as a [Subject]. Like the explorer it computes each step of a node once, and it
/// judges every question after every step; unlike the explorer it takes any number of nodes. Where
/// there are several initial states, the first step chooses one.
///
/// Internal: this class may change with any release.
public final class Walker<S, N, M, E> implements Subject {
  private final Shared<S, N, M, E> shared;
  private final List<Candidate> enabled = new ArrayList<>();
  private Saved at;
  private boolean owed;
  private @Nullable String failure;

  /// What forks have in common.
  private static final class Shared<S, N, M, E> {
    private final List<Question<S, N>> questions;
    private final Supplier<WalkMemory<S, N, M, E>> anew;
    private final @Nullable Census census;
    private final Heap heap = new Heap(Math.min(Runtime.getRuntime().maxMemory() / 2, 2L << 30));
    private WalkMemory<S, N, M, E> tables;

    Shared(
        List<Question<S, N>> questions,
        Supplier<WalkMemory<S, N, M, E>> anew,
        @Nullable Census census) {
      this.questions = questions;
      this.anew = anew;
      this.census = census;
      this.tables = anew.get();
    }
  }

  /// An enabled step: a turn, and what it leaves of the link that it takes from.
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  private record Candidate(Choice choice, int name, int[] turns, int turn, int link, int rest) {
    int event() {
      return turns[turn + Turns.EVENT];
    }
  }

  /// A vector, empty before an initial state is chosen, and what is wrong there.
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

  /// One at the start.
  ///
  /// @param questions what must hold of every state or step
  /// @param census counts what is reached, if there is one
  public Walker(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      Outline<N, M, E> outline,
      @Nullable Census census) {
    this(new Shared<>(questions, () -> new WalkMemory<>(system, questions, outline), census));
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

  /// Drops all that was computed; no walk changes by that.
  void forget() {
    shared.tables = shared.anew.get();
    if (shared.census != null) {
      shared.census.close();
    }
  }

  @Override
  public void reset() {
    if (shared.tables.memory.starts() == 1) {
      begin(0);
    } else {
      restore(new Saved(shared.tables.stamp, new int[0], List.of()));
    }
  }

  private void begin(int start) {
    var memory = shared.tables.memory;
    var cells = new int[memory.tree.places];
    memory.initial(start, cells);
    arrive(null, cells);
  }

  private boolean hasBegun() {
    return at.cells.length > 0;
  }

  @Override
  public int steps() {
    return hasBegun() ? enabled.size() : shared.tables.memory.starts();
  }

  @Override
  public Choice choice(int step) {
    return hasBegun()
        ? enabled.get(step).choice
        : new Choice("Init #" + (step + 1), "Init", step, step, 0, Move.FREE, true);
  }

  @Override
  public boolean stutters(int step) {
    if (!hasBegun()) {
      return false;
    }
    var it = enabled.get(step);
    return it.turns[it.turn + Turns.NEXT] == at.cells[it.choice.node()]
        && it.link == Occasion.NO_LINK
        && it.choice.cost() == Move.FREE
        && Turns.effects(it.turn) == Turns.end(it.turns, it.turn);
  }

  @Override
  public void take(int step) {
    if (!hasBegun()) {
      begin(step);
      return;
    }
    var memory = shared.tables.memory;
    var taken = enabled.get(step);
    int[] turns = taken.turns;
    int[] next = at.cells.clone();
    if (taken.choice.cost() != Move.FREE) {
      next[next.length - 1] = memory.pay(next[next.length - 1], taken.choice.cost());
    }
    next[taken.choice.node()] = turns[taken.turn + Turns.NEXT];
    if (taken.link != Occasion.NO_LINK) {
      next[memory.nodeCount() + taken.link] = taken.rest;
    }
    for (int effect = Turns.effects(taken.turn);
        effect < Turns.end(turns, taken.turn);
        effect += 2) {
      next[turns[effect]] = memory.after(turns[effect], next[turns[effect]], turns[effect + 1]);
    }
    if (shared.census != null) {
      shared.census.add(at.cells, step, next);
    }
    arrive(at.cells, next);
  }

  private void arrive(int @Nullable [] before, int[] cells) {
    list(cells);
    var judge = shared.tables.judge;
    long holds =
        judge.judge(new Position(cells), owed)
            | (before == null ? judge.allowedAtStart(cells) : judge.allowed(before, cells));
    at = new Saved(shared.tables.stamp, cells, names(holds));
  }

  private List<String> names(long holds) {
    var questions = shared.questions;
    if (failure == null && Long.bitCount(holds) == questions.size()) {
      return List.of();
    }
    var names = new ArrayList<String>();
    if (failure != null) {
      names.add(failure);
    }
    for (int place = 0; place < questions.size(); place++) {
      if ((holds >>> place & 1) == 0) {
        names.add(questions.get(place).name());
      }
    }
    return names;
  }

  private void list(int[] cells) {
    enabled.clear();
    owed = false;
    failure = null;
    try {
      if (cells.length > 0) {
        listMoves(cells);
      }
    } catch (RuntimeException | AssertionError e) {
      failure = Subject.thrown(e);
    }
    if (failure != null) {
      enabled.clear();
    }
  }

  private void listMoves(int[] cells) {
    var memory = shared.tables.memory;
    int nodes = memory.nodeCount();
    long affordable = memory.affordable(cells[cells.length - 1]);
    for (int node = 0; node < nodes && failure == null; node++) {
      var own = memory.moves(node, cells[node]);
      failure = own.failure();
      add(own, node, Occasion.NO_LINK, 0, affordable);
    }
    for (int link = 0; link < memory.links().size() && failure == null; link++) {
      if (!memory.isEmpty(cells[nodes + link])) {
        int node = memory.links().get(link).to();
        var inbox = memory.inbox(link, cells[nodes + link]);
        for (int i = 0; i < inbox.offers().length; i++) {
          add(
              memory.receive(link, cells[node], inbox.offers()[i]),
              node,
              link,
              inbox.rests()[i],
              affordable);
        }
      }
    }
  }

  private void add(Turns turns, int node, int link, int rest, long affordable) {
    add(turns.owed(), true, node, link, rest, affordable);
    add(turns.others(), false, node, link, rest, affordable);
  }

  private void add(int[] turns, boolean must, int node, int link, int rest, long affordable) {
    for (int turn = 0; turn < turns.length; turn = Turns.end(turns, turn)) {
      int cost = turns[turn + Turns.COST];
      if ((Purses.need(cost) & affordable) != 0) {
        int event = turns[turn + Turns.EVENT];
        int name = shared.tables.name(event);
        int twins = 0;
        for (var other : enabled) {
          twins += other.name == name ? 1 : 0;
        }
        enabled.add(
            new Candidate(
                shared.tables.choice(node, link, event, twins, cost, must),
                name,
                turns,
                turn,
                link,
                rest));
        owed |= must;
      }
    }
  }

  @Override
  public List<String> violated() {
    return at.violated;
  }

  @Override
  public boolean hasFailed() {
    return failure != null;
  }

  @Override
  public long outline() {
    long hash = 0;
    for (int place = 0; place < at.cells.length - 1; place++) {
      hash = Subject.mix(hash, shared.tables.outline(place, at.cells[place]));
    }
    return hash;
  }

  @Override
  public long detail(int node) {
    int purse = at.cells.length - 1;
    return Subject.mix(
        Subject.mix(node, shared.tables.detail(node, at.cells[node])),
        shared.tables.detail(purse, at.cells[purse]));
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
    list(state.cells);
    return true;
  }

  /// Takes steps from the start by their names, and returns their events and states; an
  /// [IllegalArgumentException] names one that is not enabled.
  public Path<S, E> path(List<String> schedule) {
    reset();
    var memory = shared.tables.memory;
    int first = hasBegun() ? 0 : 1;
    if (!hasBegun()) {
      begin(schedule.isEmpty() ? 0 : require(schedule, 0));
    }
    var initial = memory.state(at.cells);
    var steps = new ArrayList<Step<S, E>>();
    for (int i = first; i < schedule.size(); i++) {
      int step = require(schedule, i);
      var event = memory.event(enabled.get(step).event());
      take(step);
      steps.add(new Step<>(event, memory.state(at.cells)));
    }
    return new Path<>(initial, steps);
  }

  private final class Position implements Judged<S> {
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
      return shared.tables.memory.linksAreEmpty(cells);
    }

    @Override
    public @Nullable String failure() {
      return failure;
    }

    @Override
    public S state() {
      return shared.tables.memory.state(cells);
    }
  }
}
