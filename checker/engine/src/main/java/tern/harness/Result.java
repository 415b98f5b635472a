package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.Internal;
import tern.engine.explore.StateGraph;
import tern.engine.run.Decisions;
import tern.engine.run.LimitAdvice;
import tern.engine.run.LimitAdviser;
import tern.engine.run.ResultRemarks;
import tern.engine.run.ResultText;
import tern.engine.system.Question;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;

/// The result of a [Check].
///
/// @param <S> a state
/// @param <E> an event
public final class Result<S, E> {
  private final StateGraph<S, E> graph;
  private final Decisions<S, E> decisions;
  private final ResultRemarks remarks;
  private final LimitAdviser<S> adviser;
  private final @Nullable Failure failure;

  /// The error with which a `Fallible` protocol has ended the search.
  ///
  /// @param state the number of the graph's state that has the error
  @Internal
  public record Failure(int state, RuntimeException error) {}

  @Internal
  public Result(
      StateGraph<S, E> graph,
      Decisions<S, E> decisions,
      ResultRemarks remarks,
      LimitAdviser<S> adviser,
      @Nullable Failure failure) {
    this.graph = graph;
    this.decisions = decisions;
    this.remarks = remarks;
    this.adviser = adviser;
    this.failure = failure;
  }

  /// Returns this result with the decisions and the warnings of a check beside the search.
  @Internal
  public Result<S, E> with(Decisions<S, E> all, List<Warning> more) {
    List<String> neverHappened = all.violations().isEmpty() ? neverHappened() : List.of();
    var warnings = Stream.concat(remarks.warnings().stream(), more.stream()).toList();
    var changed =
        new ResultRemarks(fairness(), warnings, remarks.skips(), symmetrySample(), neverHappened);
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
  /// search stopped early, a node failed, a step or the property itself threw, a reduction left out
  /// liveness or deadlock, or no fair behaviour stays within the bound. A doubt about the search as
  /// a whole leaves every property undecided that is not violated.
  public List<String> undecided() {
    if (!isInDoubt()) {
      return decisions.undecided();
    }
    var violated = violations().stream().map(Violation::property).toList();
    var others =
        decisions.checked().stream().map(Property::name).filter(it -> !violated.contains(it));
    return Stream.concat(decisions.undecided().stream(), others).distinct().toList();
  }

  /// Whether a doubt concerns more than the properties that are undecided without it.
  @Internal
  public boolean isInDoubt() {
    return remarks().doubts().stream()
        .anyMatch(it -> Collections.disjoint(it.names(), decisions.undecided()));
  }

  /// Returns the assumption under which the liveness properties were checked; empty if none was.
  public String fairness() {
    return remarks.fairness();
  }

  /// Returns a sentence for each doubt, which prevents a pass, and for each note, such as a
  /// [Fairness] that matches no step.
  public List<String> warnings() {
    return Warning.texts(remarks.warnings());
  }

  /// Returns the warnings, without the doubts that the line with the counts states.
  @Internal
  public Judgement remarks() {
    return new Judgement(!violations().isEmpty(), remarks.warnings(), remarks.skips());
  }

  /// Returns the facts behind the [#verdict]. A property counts as open unless it was decided.
  @Internal
  public Judgement judgement() {
    var open = new ArrayList<>(remarks.warnings());
    if (!violations().isEmpty()) {
      return remarks();
    } else if (!graph.complete()) {
      open.addFirst(Warning.unfinished("the search is incomplete"));
    } else if (!decisions.undecided().isEmpty()) {
      var explained = open.stream().flatMap(it -> it.names().stream()).toList();
      decisions.undecided().stream()
          .filter(it -> !explained.contains(it))
          .forEach(it -> open.add(Warning.doubtAbout(List.of(it), "there is no result for " + it)));
    } else if (properties() == 0) {
      open.add(Warning.doubt(Doubt.NO_PROPERTY, new ResultText<>(this).noProperty()));
    }
    return new Judgement(/* isViolated= */ false, open, remarks.skips());
  }

  /// Returns `PASSED` if the search is complete, and has shown that every property holds that was
  /// not [skipped][Check#skip]. A check without any property is not decided.
  public Verdict verdict() {
    return judgement().verdict();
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

  /// Whether the [#verdict] is `PASSED`.
  public boolean holds() {
    return verdict() == Verdict.PASSED;
  }

  /// Returns this result if it [#holds]. Intended for tests. Prints any warnings, and the actions
  /// that never happened, on standard error, as a test that passes shows nothing else. Saves each
  /// counterexample for `tern page`.
  ///
  /// @throws AssertionError with each violation, or with the reason why the check is not decided.
  ///   The diagrams are its cause.
  public Result<S, E> requireHolds() {
    var text = new ResultText<>(this);
    if (!holds()) {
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

  /// Returns the error that says why the search has ended early, unless it has found a violation.
  @Internal
  public Optional<RuntimeException> earlyEnd(
      Optional<LimitAdvice> advice, LimitAdvice.Caller caller) {
    if (!violations().isEmpty() || (failure == null && graph.complete())) {
      return Optional.empty();
    }
    return Optional.of(
        failure != null
            ? failure.error()
            : new UnboundedException(graph, adviser.limits(), advice, caller));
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
  @Internal
  public List<String> goals() {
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
