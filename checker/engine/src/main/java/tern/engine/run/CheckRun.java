package tern.engine.run;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.EarlyStop;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.StateGraph;
import tern.engine.system.Fallible;
import tern.engine.system.Guard;
import tern.engine.system.Unreadable;
import tern.engine.usercode.Watchdog;
import tern.engine.verdict.IgnoredDeclarations;
import tern.engine.verdict.PurityCheck;
import tern.harness.Result;
import tern.harness.Violation;

/// One run of a `Check`: it searches, passes each violation on to a listener, and builds the
/// result.
public final class CheckRun<S, E> implements ExploreProgress {
  private final CheckPlan<S, E> plan;

  /// Null if nobody listens, so that no violation is described before the end.
  private final @Nullable CheckListener<S, E> listener;

  /// The name and the length of each violation that the listener has received.
  private final Set<Map.Entry<String, Integer>> passedOn = new HashSet<>();

  // The graph and the state in which an error has ended the search, if one has.
  private @Nullable StateGraph<S, E> failedGraph;
  private int failedState;

  public CheckRun(CheckPlan<S, E> plan, @Nullable CheckListener<S, E> listener) {
    this.plan = plan;
    this.listener = listener;
  }

  /// Returns the result, even if a limit has stopped the search.
  public Result<S, E> until(EarlyStop stop) {
    return Unreadable.refusingDeepValues(() -> search(stop));
  }

  private Result<S, E> search(EarlyStop stop) {
    plan.requireKnownSkips();
    var watchdog = new Watchdog(plan.limits().time());
    if (Guard.runsUserCode(plan.system())) {
      watchdog.run(() ->
          IgnoredDeclarations.refuse(plan.system(), plan.properties(), plan.missingAssumptions()));
    }
    if (!plan.bounds().isEmpty()) { // the trial run has tested the protocol's own
      watchdog.run(
          () -> PurityCheck.requireStartWithinBound(Guard.within(plan.system(), plan.bounds())));
    }
    var ofLiveness =
        PropertyLists.liveness(plan.decidable()).stream()
            .flatMap(it -> Stream.of(it.premise(), it.test()))
            .toList();
    var explorer = new Explorer(plan.threads()).catching().stopping(stop).exactFor(ofLiveness);
    StateGraph<S, E> graph;
    Result.Failure failure = null;
    try {
      graph = plan.search().run(plan.space(), explorer, plan.limits(), this);
    } catch (InvalidProtocolException e) {
      if (failedGraph == null || !(plan.system() instanceof Fallible fallible)) {
        throw e;
      }
      fallible.tolerateErrors();
      graph = failedGraph;
      failure = new Result.Failure(failedState, e);
    }
    return new ResultBuilder<>(plan, graph, watchdog).build(failure, this::passOn);
  }

  private void passOn(Violation<S, E> violation) {
    var key = Map.entry(violation.property(), violation.path().length());
    if (listener != null && !passedOn.contains(key)) {
      listener.found(violation);
      passedOn.add(key);
    }
  }

  @Override
  public void at(int states, int waiting, long transitions, int depth) {
    if (listener != null) {
      listener.at(states, waiting, transitions, depth);
    }
  }

  @Override
  public void beginRound(int number) {
    if (listener != null) {
      listener.beginRound(number);
    }
  }

  @Override
  public boolean knowsViolation() {
    return listener != null && listener.knowsViolation();
  }

  @Override
  @SuppressWarnings("unchecked") // the graph is that of the plan
  public void found(String violation, StateGraph<?, ?> graph) {
    if (listener != null) {
      new Counterexamples<>(plan, (StateGraph<S, E>) graph)
          .named(violation)
          .ifPresent(this::passOn);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // the graph is that of the plan
  public void failedIn(int state, StateGraph<?, ?> graph) {
    failedState = state;
    failedGraph = (StateGraph<S, E>) graph;
  }
}
