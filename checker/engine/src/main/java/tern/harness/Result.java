package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Internal;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;

/// The result of a [Check].
///
/// @param <S> a state
/// @param <E> an event
public final class Result<S, E> {
  private final StateGraph<S, E> graph;
  private final Decisions<S, E> decisions;
  private final Remarks remarks;
  private final LimitAdviser<S> adviser;
  private final @Nullable Failure failure;

  /// The facts that qualify the verdicts; see the methods of their names.
  record Remarks(
      String fairness, List<String> warnings, int symmetrySample, List<String> neverHappened) {
    Remarks {
      warnings = List.copyOf(warnings);
    }
  }

  /// The error with which a `Fallible` protocol has ended the search.
  ///
  /// @param state the number of the graph's state that has the error
  @Internal
  public record Failure(int state, RuntimeException error) {}

  Result(
      StateGraph<S, E> graph,
      Decisions<S, E> decisions,
      Remarks remarks,
      LimitAdviser<S> adviser,
      @Nullable Failure failure) {
    this.graph = graph;
    this.decisions = decisions;
    this.remarks = remarks;
    this.adviser = adviser;
    this.failure = failure;
  }

  /// Returns this result with verdicts and warnings that include those of a check beside the
  /// search.
  @Internal
  public Result<S, E> with(Decisions<S, E> all, List<String> warnings) {
    List<String> neverHappened = all.violations().isEmpty() ? neverHappened() : List.of();
    var changed = new Remarks(fairness(), warnings, symmetrySample(), neverHappened);
    return new Result<>(graph, all, changed, adviser, failure);
  }

  @Internal
  public Decisions<S, E> decisions() {
    return decisions;
  }

  @Internal
  public Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }

  /// Returns the reachable states and steps; incomplete if a limit was reached.
  @Internal
  public StateGraph<S, E> graph() {
    return graph;
  }

  /// Returns the number of properties checked.
  public int properties() {
    return decisions.count();
  }

  /// Returns the fatal failures, the exceptions, and then the violated properties in their order.
  public List<Violation<S, E>> violations() {
    return decisions.violations();
  }

  /// Returns the names of the properties that are neither violated nor known to hold, because the
  /// search stopped early, a node failed, a step or the property itself threw, or a reduction left
  /// out liveness or deadlock.
  public List<String> undecided() {
    return decisions.undecided();
  }

  /// Returns the assumption under which the liveness properties were checked; empty if none was.
  public String fairness() {
    return remarks.fairness();
  }

  /// Returns a sentence for each likely mistake that leaves the verdicts valid, such as a check
  /// that cannot fail, or a [Fairness] that matches no step.
  public List<String> warnings() {
    return remarks.warnings();
  }

  /// Returns the number of states on whose steps the symmetry was tested; 0 without [symmetry
  /// reduction][Check#symmetry()].
  public int symmetrySample() {
    return remarks.symmetrySample();
  }

  /// Returns the number of states within the bound, which TLC calls distinct states.
  public int states() {
    return graph.size() - cuts();
  }

  /// Returns the number of states outside the bound that the search has reached. Each was checked,
  /// but not explored further.
  public int cuts() {
    return graph.outside();
  }

  /// Whether the search is complete, every property holds and no node has failed.
  public boolean holds() {
    return violations().isEmpty() && graph.complete();
  }

  /// Returns this result if every property holds. Intended for tests. Prints any warnings, and the
  /// actions that never happened, on standard error, as a test that passes shows nothing else.
  /// Saves each counterexample for `tern page`.
  ///
  /// @throws AssertionError with each violation, or if there was no property to check. The diagrams
  ///   are its cause.
  public Result<S, E> requireHolds() {
    var text = new ResultText<>(this);
    if (!holds() || properties() == 0) {
      var error = text.failure();
      graph.caught().forEach(it -> error.addSuppressed(it.thrown().exception()));
      throw error;
    }
    text.printRemarks();
    return this;
  }

  /// Measures why the search has reached a limit on states, time or memory without finding a
  /// violation. Empty for any other search.
  ///
  /// @param reductionsLeftOut the entries `SYMMETRY` and `VIEW` of a spec's configuration
  @Internal
  public Optional<LimitAdvice> advice(LimitAdvice.Caller caller, List<String> reductionsLeftOut) {
    return violations().isEmpty() ? adviser.advise(caller, reductionsLeftOut) : Optional.empty();
  }

  /// Returns this result, or throws if its search has ended early without finding a violation.
  @Internal
  public Result<S, E> requireEnded(Optional<LimitAdvice> advice, LimitAdvice.Caller caller) {
    if (violations().isEmpty() && failure != null) {
      throw failure.error();
    } else if (violations().isEmpty() && !graph.complete()) {
      throw new UnboundedException(graph, adviser.limits(), advice, caller);
    }
    return this;
  }

  /// Returns the declared actions that no step has taken; none unless the check passes.
  @Internal
  public List<String> neverHappened() {
    return remarks.neverHappened();
  }

  /// Whether a property is an invariant that is violated by a failed assertion in its own code. The
  /// violation is named like `Exclusive throws AssertionError`.
  @Internal
  public boolean failsAssertion(String property) {
    return !goals().contains(property)
        && graph.caught().stream()
            .map(StateGraph.Caught::thrown)
            .anyMatch(
                it -> it.property().equals(property) && it.exception() instanceof AssertionError);
  }

  /// Returns the names of the reachability goals.
  List<String> goals() {
    return graph.questions().stream()
        .filter(it -> it.kind() == Question.Kind.REACH)
        .map(Question::name)
        .toList();
  }

  /// Returns a diagram of each violation, followed by any warnings, assumed fairness and cuts, and
  /// a summary line with the size of the graph.
  @Override
  public String toString() {
    return violations().stream().map(it -> it + "\n").collect(joining())
        + new ResultText<>(this).summary();
  }
}
