package tern.tla.eval.code;

import java.util.Arrays;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import tern.tla.eval.value.Pool;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// All that one thread changes while it evaluates: the current step, and the memos.
public final class Frame {
  /// The most variables that a spec may have, since a set of them is a `long`.
  public static final int MAX_VARIABLES = Long.SIZE;

  private static final int TICKS_BETWEEN_POLLS = 1 << 14;

  final Pool pool;
  final Env empty;

  /// The number of each variable's value.
  int[] now;

  /// The same after the step. A variable that is not assigned has its old value here, so that
  /// `UNCHANGED` copies nothing.
  int[] next;

  /// The variables that have a value after the step, as a set of bits.
  long assigned;

  final long allVariables;
  boolean isInEnabled;

  /// The call that names the step so far, with the names that its arguments see.
  @Nullable NamedAction naming;

  Env namingScope;
  final Successors found;

  /// Null if the search lists all steps.
  @Nullable Chooser chooser;

  /// Null unless the search records its routes.
  @Nullable Routes routes;

  /// The table of each [Memo], and the value of each [Once], by its index.
  @Nullable MemoTable[] tables = {};

  @Nullable Val[] constants = {};

  /// The number of words by which the tables may still grow.
  int freeWords = 1 << 24;

  private final int[] ownNext;
  private int ticks;

  /// The number of polls after which the evaluation gives up.
  private long pollsLeft = Long.MAX_VALUE;

  public Frame(Pool pool, int width) {
    this.pool = pool;
    this.ownNext = new int[width];
    this.now = ownNext;
    this.next = ownNext;
    this.allVariables = width == MAX_VARIABLES ? -1 : (1L << width) - 1;
    this.found = new Successors(width);
    this.empty = new Env(this);
    this.namingScope = empty;
  }

  /// Prepares the evaluation of a state function, and returns its empty list of names.
  public Env enter(int[] state) {
    now = state;
    assigned = 0;
    return empty;
  }

  /// Prepares the evaluation of an action in a given step.
  public Env enter(int[] from, int[] to) {
    now = from;
    next = to;
    assigned = allVariables;
    return empty;
  }

  /// Prepares the search for the successors of a state, which [#found] then holds.
  ///
  /// @param itsChooser receives the steps instead, unless it is null
  /// @param itsRoutes receives the route to each step, unless it is null
  public Env beginSearch(int[] state, @Nullable Chooser itsChooser, @Nullable Routes itsRoutes) {
    chooser = itsChooser;
    routes = itsRoutes;
    System.arraycopy(state, 0, ownNext, 0, ownNext.length);
    next = ownNext;
    naming = null;
    found.clear();
    return enter(state);
  }

  public Successors found() {
    return found;
  }

  boolean isAssigned(int variable) {
    return (assigned >>> variable & 1) != 0;
  }

  /// Whether an action needs only a truth value now, instead of all ways to satisfy it.
  boolean needsOnlyTruth() {
    return assigned == allVariables || isInEnabled;
  }

  /// Whether one of several alternatives is enough, since all lead to the same step.
  boolean needsOneRoute() {
    return isInEnabled || (assigned == allVariables && routes == null);
  }

  /// Runs the alternative with this index.
  public boolean take(int index, Step step, Env env) {
    return routes == null ? step.run(env) : routes.takeAlternative(index, step, env);
  }

  /// Returns the [#chooser] if it has a say now, or else null. Once an action needs only a truth
  /// value, all alternatives lead to the same step.
  @Nullable Chooser steering() {
    return chooser == null || needsOnlyTruth() ? null : chooser;
  }

  /// Counts an iteration or a call, so that an interrupt can end an endless evaluation.
  void tick() {
    if (++ticks % TICKS_BETWEEN_POLLS == 0) {
      poll();
    }
  }

  private void poll() {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException("the evaluation of the spec was interrupted");
    } else if (--pollsLeft < 0) {
      throw new Undefined("too much work");
    }
  }

  /// Lets the evaluation give up after about so many iterations and calls.
  public void limitWork(long maxTicks) {
    ticks = 0;
    pollsLeft = maxTicks / TICKS_BETWEEN_POLLS;
  }

  boolean isOutOfWork() {
    return pollsLeft < 0;
  }

  /// Makes room for a cache's index.
  void reserve(int index) {
    if (index >= tables.length) {
      tables = Arrays.copyOf(tables, 2 * index + 1);
      constants = Arrays.copyOf(constants, tables.length);
    }
  }
}
