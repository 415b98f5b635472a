package tern.checker.engine;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.usercode.HangException;
import tern.checker.engine.usercode.Watchdog;

/// Explores actors without their stale messages, in rounds.
///
/// 1. A [Round] skips the [idle][IdleMessages] messages. It drops those that are
///    [stale][StaleMessages] according to the [ViewGraph] of the steps so far.
/// 2. The round's own steps join that graph, and each drop is [checked][DropCheck]. If one is
///    refuted, a new round begins. The check is made at 10,000 states, at ten times more, and at
///    the end.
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
/// [merged][MergedValues] any values. On a persistent network, an idle message keeps out an equal
/// one, so the [Explorer] uses no rounds there once it keeps equal values apart.
final class Rounds<S, N, M, E> {
  /// The number of states at the first check, unless the limit on states is close to it.
  private static final int FIRST_CHECK = 10_000;

  private static final int GROWTH = 10;

  /// The number of rounds that may run to their end and be refuted, before nothing is dropped.
  private static final int MAX_REFUTED = 8;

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

  /// The number of levels that a round has completed without a refuted drop.
  private int confirmedDepth;

  /// The graph with the most violations so far, if there is any. A limit must not lose them.
  private @Nullable StateGraph<S, E> mostViolated;

  /// A round with its states.
  private record Search<S, N, M, E>(
      Round round, TransitionCache<S, N, M, E> cache, StateGraph<S, E> graph) {}

  /// Prepares the search. All rounds share the ids and the moves of the cache `unreduced`.
  ///
  /// @param hasCrashed whether an actor with a given value has crashed for good
  Rounds(
      TransitionCache<S, N, M, E> unreduced,
      Predicate<N> hasCrashed,
      SearchTask<S, N, M, E> task,
      EarlyStop earlyStop,
      int threads) {
    this.unreduced = unreduced;
    this.task = task;
    this.earlyStop = earlyStop;
    this.threads = threads;
    this.nextCheck = Math.clamp(task.limits().states() / GROWTH, 1, FIRST_CHECK);
    this.evaluator = new PropertyEvaluator<>(task.questions(), unreduced);
    this.idle = new IdleMessages<>(unreduced, hasCrashed);
    this.views = new ViewGraph(unreduced);
    this.paths = new UnreducedPaths<>(unreduced, evaluator, idle);
    this.inference = new StaleMessages(unreduced.ids.contents, idle, views);
  }

  /// Returns the graph of the last round, which is complete only if its drops are confirmed.
  ///
  /// @param withoutRounds the search, with new ids, whose result is returned if the rounds give way
  StateGraph<S, E> run(Function<Limits, StateGraph<S, E>> withoutRounds) {
    StateGraph<S, E> result;
    try {
      result = runRounds();
    } catch (HangException e) {
      // Perhaps no run makes the call. A hang is noticed only when no time is left.
      var limits = task.limits();
      var time = Collections.min(List.of(limits.time(), TIME_AFTER_HANG));
      var graph = withoutRounds.apply(new Limits(limits.states(), time, limits.heap()));
      if (graph.stopped().orElse(null) == Stop.TIME && !graph.hasViolation()) {
        throw e;
      }
      return graph;
    }
    return result != null ? result : withoutRounds.apply(limitsLeft(task.limits().states()));
  }

  /// Whether an id may stand for a value that no run has, in place of an equal, reachable one.
  private boolean hasDoubtfulIds() {
    return idle.areQueued && !unreduced.mergedValues.fields().isEmpty();
  }

  /// Returns the result of the rounds, or null if their ids are doubtful.
  private @Nullable StateGraph<S, E> runRounds() {
    try {
      while (!hasDoubtfulIds()) {
        task.progress().beginRound(++rounds);
        var result = runRound(newSearch());
        if (result != null && !hasDoubtfulIds()) {
          return result;
        }
      }
      return null;
    } catch (InvalidProtocolException | ExplorationException e) {
      if (hasDoubtfulIds()) {
        return null;
      }
      throw e;
    } catch (HangException e) {
      if (mostViolated == null || hasDoubtfulIds()) {
        throw e;
      }
      mostViolated.setHang(e);
      return unconfirmed(mostViolated, Stop.TIME);
    }
  }

  private Search<S, N, M, E> newSearch() {
    boolean drops = refutedAtEnd < MAX_REFUTED;
    var round = new Round(unreduced, idle, views, drops ? inference : null);
    var cache = unreduced.reducedBy(round);
    var graph =
        new Watchdog(task.limits().time())
            .call(() -> new StateGraph<>(cache, evaluator, task.questions()));
    graph.setStaleReport(
        new StaleReport<>(rounds, drops, idle.actions(), paths.byName(), paths.exceptions()));
    return new Search<>(round, cache, graph);
  }

  /// Runs a round, and returns the result of the whole search, or null if a drop was refuted or the
  /// ids are doubtful.
  private @Nullable StateGraph<S, E> runRound(Search<S, N, M, E> search) {
    var graph = search.graph;
    var ofEarlierRounds = mostViolated;
    while (true) {
      boolean mayPause = search.round.dropsMessages() && nextCheck < task.limits().states();
      if (!explore(search, mayPause ? (int) nextCheck : task.limits().states())
          || hasDoubtfulIds()) {
        refutedAtEnd++;
        return null;
      }
      // Like the rest of a report, the replay may follow the end of the time limit.
      boolean replays =
          new Watchdog(task.limits().time()).call(() -> paths.replayAll(search.cache, graph));
      if (replays && graph.violationCount() >= Math.max(1, violationsSoFar())) {
        mostViolated = graph;
      }
      var stop = graph.stopped().orElse(null);
      boolean paused = mayPause && stop == Stop.STATES;
      // A round that gives up claims nothing about the states that it lacks, so needs no check,
      // unless a wrong drop from a queue may have led it to the limit on states.
      boolean mayBeInflated = idle.areQueued && stop == Stop.STATES;
      if (stop != null && stop != Stop.DEPTH && !paused && !mayBeInflated && replays) {
        return unconfirmed(graph, stop);
      }
      var check = check(search);
      var limit = check.interruption();
      if (limit != null) {
        return unconfirmed(replays ? graph : newSearch().graph, limit);
      }
      nextCheck *= paused ? GROWTH : 1;
      if (check.isRefuted()) {
        refutedAtEnd += paused ? 0 : 1;
        return null;
      }
      if (!replays) {
        throw new InvalidProtocolException(
            "a counterexample does not replay with its stale messages",
            "keep the handlers pure, and treat the members of a symmetric group alike");
      }
      confirmedDepth = Math.max(confirmedDepth, graph.completeDepth());
      if (!paused) {
        return graph;
      }
      mostViolated = ofEarlierRounds; // this graph may yet gain a violation that does not replay
      search.round.adopt(inference);
      graph.resume();
    }
  }

  /// Explores up to a number of states. Returns false if the protocol has broken a rule in a state
  /// that may be due to a wrong drop from a queue.
  private boolean explore(Search<S, N, M, E> search, int states) {
    var part =
        SearchTask.<S, N, M, E>exhaustive(
            task.questions(), limitsLeft(states), new Progress(search), /* checkpoints= */ null);
    try {
      new Exploration<>(search.cache, evaluator, search.graph, part, earlyStop, threads).run();
      return true;
    } catch (InvalidProtocolException | ExplorationException e) {
      if (idle.areQueued && check(search).isRefuted()) {
        return false;
      }
      throw e;
    }
  }

  /// Brings the inference up to date, and checks the drops of a round against it. A round without
  /// drops needs neither, which saves the closure under symmetry.
  private DropCheck check(Search<S, N, M, E> search) {
    var check = new DropCheck(limitsLeft(task.limits().states()), search.cache.tree, threads);
    if (search.round.dropCount() > 0 && check.closes(views)) {
      inference = new StaleMessages(unreduced.ids.contents, idle, views);
      check.run(search.round, inference);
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
    private final Search<S, N, M, E> search;

    Progress(Search<S, N, M, E> search) {
      this.search = search;
    }

    @Override
    public void at(int states, int waiting, long transitions, int depth) {
      task.progress().at(states, waiting, transitions, depth);
    }

    @Override
    public void found(String violation, StateGraph<?, ?> graph) {
      if (paths.replayAll(search.cache, search.graph)
          && !hasDoubtfulIds()
          && reported.add(violation)) {
        task.progress().found(violation, graph);
      }
    }
  }
}
