package tern.engine.explore;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.moves.IdleMessages;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.Round;
import tern.engine.moves.StaleMessages;
import tern.engine.moves.TransitionCache;
import tern.engine.moves.ViewGraph;
import tern.engine.system.ExplorationException;
import tern.engine.usercode.HangException;
import tern.engine.usercode.Watchdog;

/// Explores actors without their stale messages, in rounds.
///
/// 1. A [Round] skips the [idle][IdleMessages] messages. It drops those that are
///    [stale][StaleMessages] according to the [ViewGraph] of the steps so far.
/// 2. The round's own steps join that graph, and each drop is [checked][DropCheck]. If one is
///    refuted, a new round begins. The check is made at 10,000 states, at ten times more, and at
///    the end, which may be a limit on states or depth.
///
/// **A complete round without a refuted drop has every reachable state of the actors.** Take any
/// run of the protocol. A step that delivers, loses or duplicates an idle message changes no actor,
/// so leave it out, or postpone the duplication until the message is used. By induction, the round
/// takes each other step: the receiver's views so far form a path in the graph, so the check covers
/// the view at which the step uses its message, and would have refuted a drop of that message.
///
/// The round's states differ from the run's only in the network and in the budgets of its faults.
/// The caller must therefore keep properties and bounds from reading these, and must not ask about
/// deadlock or liveness. A violation counts as soon as it [replays][UnreducedPaths] without the
/// reduction, which fails only after a wrong drop from a queue.
///
/// **Only a wrong drop from a queue leads to states that no run has.** All rounds and replays share
/// their ids, so a value of such a state could stand for an equal, reachable one. On an ordered
/// network, the rounds therefore give way to an unreduced search with new ids as soon as they have
/// merged any values. On a persistent network, an idle message keeps out an equal one, so the
/// [Explorer] uses no rounds there once it keeps equal values apart.
final class StaleSearch<S, N, M, E> {
  /// The reason why the rounds give way after they have merged values.
  static final String EQUAL_VALUES_DIFFER =
      "the protocol has equal values that differ, such as sets in their order";

  /// The number of states at the first check, unless the limit on states is close to it.
  private static final int FIRST_CHECK = 10_000;

  private static final int GROWTH = 10;

  /// The number of rounds that may run to their end and be refuted, before nothing is dropped. A
  /// round that is refuted at a pause does not count.
  private static final int MAX_REFUTED_AT_END = 8;

  /// The most time that the unreduced search gets after a call has hung in the rounds.
  private static final Duration TIME_AFTER_HANG = Duration.ofSeconds(5);

  private final TransitionCache<S, N, M, E> unreduced;
  private final SearchTask<S, N, M, E> task;
  private final EarlyStop earlyStop;
  private final int threads;
  private final long begin = System.nanoTime();
  private final PropertyEvaluator<S, N> evaluator;
  private final IdleMessages<N, M, E> idle;
  private final ViewGraph views;
  private final UnreducedPaths<S, E> paths;
  private final Set<String> reported = new HashSet<>();

  private StaleMessages inference;
  private int rounds;
  private int refutedAtEnd;

  /// The number of states at which a round pauses for the next check.
  private long nextCheck;

  /// The number of levels that a round has completed without a refuted drop. The initial states
  /// lack no message.
  private int confirmedDepth = 1;

  /// The graph with the most violations so far, if there is any. A limit must not lose them.
  private @Nullable StateGraph<S, E> mostViolated;

  /// A round with its states.
  private record RoundGraph<S, N, M, E>(
      Round round, TransitionCache<S, N, M, E> cache, StateGraph<S, E> graph) {}

  /// The end of a round.
  private sealed interface Outcome<S, E> {}

  /// The end of the whole search, with its result.
  private record Done<S, E>(StateGraph<S, E> graph) implements Outcome<S, E> {}

  /// The end of a round whose graph is of no use.
  private record Refuted<S, E>(boolean atPause) implements Outcome<S, E> {}

  /// The end of a round in which the protocol has broken a rule.
  private record Failed<S, E>(RuntimeException error) implements Outcome<S, E> {}

  /// The end of a round in which a call has not returned. Perhaps no run makes that call.
  private record Hung<S, E>(HangException hang) implements Outcome<S, E> {}

  /// Prepares the search. All rounds share the ids and the moves of the cache `unreduced`.
  StaleSearch(
      TransitionCache<S, N, M, E> unreduced,
      SearchTask<S, N, M, E> task,
      EarlyStop earlyStop,
      int threads) {
    this.unreduced = unreduced;
    this.task = task;
    this.earlyStop = earlyStop;
    this.threads = threads;
    this.nextCheck = Math.clamp(task.limits().states() / GROWTH, 1, FIRST_CHECK);
    this.evaluator = new PropertyEvaluator<>(task.questions(), unreduced);
    this.idle = new IdleMessages<>(unreduced, requireNonNull(task.dropping()).hasCrashed());
    this.views = new ViewGraph(unreduced);
    this.paths = new UnreducedPaths<>(unreduced, evaluator, idle);
    this.inference = new StaleMessages(unreduced.ids.contents, idle, views);
  }

  /// Returns the graph of the last round, which is complete only if its drops are confirmed.
  ///
  /// @param withoutRounds the search, with new ids, whose result is returned if the rounds give way
  StateGraph<S, E> run(Function<Limits, StateGraph<S, E>> withoutRounds) {
    while (true) {
      var outcome = nextRound();
      if (hasDoubtfulIds() || (outcome instanceof Hung && mostViolated == null)) {
        return giveWay(outcome, withoutRounds);
      }
      switch (outcome) {
        case Done<S, E>(var graph) -> {
          return graph;
        }
        case Refuted<S, E>(boolean atPause) -> refutedAtEnd += atPause ? 0 : 1;
        case Failed<S, E>(var error) -> throw error;
        case Hung<S, E>(var hang) -> {
          requireNonNull(mostViolated).setHang(hang);
          return unconfirmed(mostViolated, Stop.TIME);
        }
      }
    }
  }

  /// Whether an id may stand for a value that no run has, in place of an equal, reachable one.
  private boolean hasDoubtfulIds() {
    return idle.areQueued && unreduced.hasMerged();
  }

  private StateGraph<S, E> giveWay(
      Outcome<S, E> last, Function<Limits, StateGraph<S, E>> withoutRounds) {
    var limits = task.limits();
    if (!(last instanceof Hung<S, E>(var hang))) {
      return withoutRounds.apply(limitsLeft(limits.states())).keepingStale(EQUAL_VALUES_DIFFER);
    }
    // A hang is noticed only when no time is left.
    var time = Collections.min(List.of(limits.time(), TIME_AFTER_HANG));
    var graph = withoutRounds.apply(new Limits(limits.states(), time, limits.heap()));
    if (graph.stopped().orElse(null) == Stop.TIME && !graph.hasViolation()) {
      throw hang;
    }
    return graph.keepingStale("a call did not return while Tern looked for them");
  }

  private Outcome<S, E> nextRound() {
    task.progress().beginRound(++rounds);
    try {
      return runRound(newRound());
    } catch (InvalidProtocolException | ExplorationException e) {
      return new Failed<>(e);
    } catch (HangException e) {
      return new Hung<>(e);
    }
  }

  private RoundGraph<S, N, M, E> newRound() {
    boolean drops = refutedAtEnd < MAX_REFUTED_AT_END;
    var round = new Round(unreduced, idle, views, drops ? inference : null);
    var cache = unreduced.reducedBy(round);
    var graph =
        new Watchdog(task.limits().time())
            .call(() -> new StateGraph<>(cache, evaluator, task.questions()));
    graph.setStaleReport(
        new StaleReport<>(rounds, drops, idle.actions(), paths.byName(), paths.exceptions()));
    return new RoundGraph<>(round, cache, graph);
  }

  private Outcome<S, E> runRound(RoundGraph<S, N, M, E> current) {
    var ofEarlierRounds = mostViolated;
    while (true) {
      boolean mayPause = current.round.dropsMessages() && nextCheck < task.limits().states();
      if (!explore(current, mayPause ? (int) nextCheck : task.limits().states())) {
        return new Refuted<>(/* atPause= */ false);
      }
      var outcome = judge(current, mayPause && current.graph.stopped().orElse(null) == Stop.STATES);
      if (outcome.isPresent()) {
        return outcome.get();
      }
      mostViolated = ofEarlierRounds; // this graph may yet gain a violation that does not replay
      current.round.adopt(inference);
      current.graph.resume();
    }
  }

  /// Replays the violations of a round that has stopped, and checks its drops. Returns no outcome
  /// if the round has only paused, and may go on.
  private Optional<Outcome<S, E>> judge(RoundGraph<S, N, M, E> current, boolean paused) {
    var graph = current.graph;
    // Like the rest of a report, the replay may follow the end of the time limit.
    boolean replays =
        new Watchdog(task.limits().time()).call(() -> paths.replayAll(current.cache, graph));
    if (replays && graph.violationCount() >= Math.max(1, violationsSoFar())) {
      mostViolated = graph;
    }
    if (current.round.dropCount() == 0) {
      confirmDepthOf(graph);
    }
    var stop = graph.stopped().orElse(null);
    // A violation that replays needs no check, and a limit on time or memory allows none.
    if (replays && (stop == Stop.VIOLATION || stop == Stop.TIME || stop == Stop.MEMORY)) {
      return Optional.of(new Done<>(unconfirmed(graph, stop)));
    }
    var check = check(current);
    var limit = check.interruption();
    if (limit != null) {
      return Optional.of(new Done<>(unconfirmed(replays ? graph : newRound().graph, limit)));
    }
    nextCheck *= paused ? GROWTH : 1;
    if (check.isRefuted()) {
      return Optional.of(new Refuted<>(paused));
    }
    if (!replays) {
      throw new InvalidProtocolException(
          "a counterexample does not replay with its stale messages",
          "keep the handlers pure, and treat the members of a symmetric group alike");
    }
    confirmDepthOf(graph);
    if (paused) {
      return Optional.empty();
    }
    if (stop != null && graph.violationCount() < violationsSoFar()) {
      return Optional.of(new Done<>(unconfirmed(graph, stop)));
    }
    return Optional.of(new Done<>(graph));
  }

  private void confirmDepthOf(StateGraph<S, E> graph) {
    confirmedDepth = Math.max(confirmedDepth, graph.completeDepth());
  }

  /// Explores up to a number of states. Returns false if a wrong drop from a queue may have spoilt
  /// the ids, or led to a state in which the protocol has broken a rule.
  private boolean explore(RoundGraph<S, N, M, E> current, int states) {
    var part =
        SearchTask.<S, N, M, E>exhaustive(
            task.questions(), limitsLeft(states), new Progress(current), /* checkpoints= */ null);
    try {
      new Exploration<>(current.cache, evaluator, current.graph, part, earlyStop, threads).run();
      return !hasDoubtfulIds();
    } catch (InvalidProtocolException | ExplorationException e) {
      if (idle.areQueued && check(current).isRefuted()) {
        return false;
      }
      throw e;
    }
  }

  /// Brings the inference up to date, and checks the drops of a round against it. A round without
  /// drops needs neither, which saves the closure under symmetry.
  private DropCheck check(RoundGraph<S, N, M, E> current) {
    var check = new DropCheck(limitsLeft(task.limits().states()), current.cache.tree, threads);
    if (current.round.dropCount() > 0 && check.closes(views)) {
      inference = new StaleMessages(unreduced.ids.contents, idle, views);
      check.run(current.round, inference);
    }
    return check;
  }

  private int violationsSoFar() {
    return mostViolated == null ? 0 : mostViolated.violationCount();
  }

  /// Ends the search at a limit, with `last` or with an earlier graph that has more violations.
  private StateGraph<S, E> unconfirmed(StateGraph<S, E> last, Stop why) {
    var result = mostViolated == null ? last : mostViolated;
    last.hang().ifPresent(result::setHang);
    result.stopUnconfirmed(why, confirmedDepth);
    return result;
  }

  private Limits limitsLeft(int states) {
    var limits = task.limits();
    boolean isUnlimited = limits.time().compareTo(Watchdog.NO_LIMIT) >= 0;
    var time = isUnlimited ? limits.time() : limits.time().minusNanos(System.nanoTime() - begin);
    return new Limits(states, time, limits.heap());
  }

  /// Passes on the progress of a round, and each violation once, if it replays.
  private final class Progress implements ExploreProgress {
    private final RoundGraph<S, N, M, E> current;

    Progress(RoundGraph<S, N, M, E> current) {
      this.current = current;
    }

    @Override
    public void at(int states, int waiting, long transitions, int depth) {
      task.progress().at(states, waiting, transitions, depth);
    }

    @Override
    public void found(String violation, StateGraph<?, ?> graph) {
      if (paths.replayAll(current.cache, current.graph)
          && !hasDoubtfulIds()
          && reported.add(violation)) {
        task.progress().found(violation, graph);
      }
    }
  }
}
