package tern.checker.conform;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.JavaGraph.Edge;
import tern.checker.engine.Step;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.engine.explore.MergeCheck;
import tern.engine.explore.StateGraph;
import tern.tla.tlc.Expansion;
import tern.tla.translate.Translation;
import tern.tla.wire.Fault;

/// Compares single states of the Java side with what TLC says about them.
final class StateComparer<S, E> {
  final JavaGraph<S, E> javaSide;
  final StepMatcher<E> matcher;
  private final StateGraph<S, E> graph;
  private final Translation<S, E> translation;
  private final AllowedDifferences allowed;

  /// The comparison of one state.
  ///
  /// @param finding the mismatch, or null if the sides agree
  /// @param shared the steps that both sides have, as in [StepMatcher.Match]
  /// @param all the Java side's steps, including those beyond a bound
  record Result<S, E>(
      @Nullable Finding<S, E> finding, Map<TraceStep, Edge<E>> shared, List<Edge<E>> all) {}

  StateComparer(StateGraph<S, E> graph, Translation<S, E> translation, AllowedDifferences allowed) {
    this.graph = graph;
    this.translation = translation;
    this.allowed = allowed;
    this.javaSide = new JavaGraph<>(graph, translation);
    this.matcher = new StepMatcher<>(allowed);
  }

  /// Returns any mismatch with the spec's initial states.
  @Nullable Finding<S, E> compareStarts(List<Value> theirs) {
    var all = javaSide.initialStates();
    var spec = Set.copyOf(theirs);
    // Bounds can excuse only additional states of the Java side, never a missing one.
    boolean coversSpec = !spec.isEmpty() && all.keySet().containsAll(spec);
    var ours = coversSpec ? withinBounds(all, spec) : all;
    if (spec.equals(ours.keySet())) {
      return null;
    }
    boolean boundExcludesStart = coversSpec && !ours.keySet().containsAll(spec);
    var unmatched = boundExcludesStart ? Unmatched.START_OUTSIDE : Unmatched.NONE;
    return Finding.inInitialStates(beginning(theirs, ours.keySet()), unmatched);
  }

  /// Returns the Java side's initial states, without those that its own bound or the spec's
  /// constraints exclude.
  ///
  /// @param spec the spec's initial states within its constraints
  private Map<Value, Integer> withinBounds(Map<Value, Integer> starts, Set<Value> spec) {
    var within = new LinkedHashMap<>(starts);
    within.values().removeIf(allowed::isOutside);
    if (!spec.containsAll(within.keySet())) { // otherwise TLC need not be asked
      notIn(allowed.unconstrainedStarts(), spec).forEach(within::remove);
    }
    return within;
  }

  /// Describes how the initial states of the spec (`theirs`) and of the Java side (`ours`) differ.
  private static Mismatch beginning(List<Value> theirs, Set<Value> ours) {
    var onlySpec = notIn(theirs, ours);
    var onlyJava = notIn(ours, Set.copyOf(theirs));
    return new Mismatch.Beginning(
        Stream.concat(onlySpec.stream(), theirs.stream().filter(ours::contains)).toList(),
        onlyJava.isEmpty() ? ours.iterator().next() : onlyJava.getFirst(),
        onlySpec.isEmpty() || onlyJava.isEmpty()
            ? List.of()
            : Diff.between(onlySpec.getFirst(), onlyJava.getFirst()));
  }

  private static <T> List<T> notIn(Collection<T> some, Set<T> others) {
    return some.stream().filter(it -> !others.contains(it)).toList();
  }

  /// Compares the predicates and the steps of a state that has been expanded.
  Result<S, E> compare(int at, Expansion theirs) {
    var names = javaSide.predicates();
    var truths = javaSide.truths(at);
    for (int i = 0; i < names.size(); i++) {
      boolean inJava = truths.get(i);
      boolean inSpec = theirs.truths().get(i);
      if (inJava != inSpec) {
        var mismatch =
            new Mismatch.Truth(javaSide.path(at), theirs.state(), names.get(i), inSpec, inJava);
        return new Result<>(findingAt(javaSide, at, mismatch, Unmatched.NONE), Map.of(), List.of());
      }
    }
    var edges = javaSide.steps(at);
    var match = matcher.match(theirs.state(), theirs.successors(), edges);
    if (match.extra().isEmpty()) {
      return new Result<>(/* finding= */ null, match.shared(), edges);
    }
    var mismatch = new Mismatch.Steps(javaSide.path(at), theirs.state(), match.extra());
    var refused =
        edges.stream()
            .filter(it -> match.unmatched().javaSide().contains(it.step()))
            .filter(it -> it.step().action().equals(match.extra().getFirst().action()))
            .map(it -> new Step<>(it.event(), graph.state(it.target())));
    var finding =
        new Finding<>(
            mismatch,
            ifSeveralStarts(javaSide.start(at)),
            javaSide.javaPath(at),
            match.unmatched(),
            refused.findFirst().orElse(null));
    return new Result<>(finding, Map.of(), edges);
  }

  /// Returns the finding for a state in which TLC cannot evaluate the spec.
  Finding<S, E> unevaluated(int at, Fault fault) {
    var mismatch =
        new Mismatch.Unevaluated(javaSide.path(at), javaSide.value(at), fault.toString());
    return findingAt(javaSide, at, mismatch, Unmatched.NONE);
  }

  /// Compares a state that is equal to one that the spec has matched, but distinguishable from it,
  /// and returns any mismatch. The spec agrees with the matched state, which thus stands in for it.
  @Nullable Finding<S, E> compareDistinguishable(MergeCheck.Witness<S, E> witness) {
    var unmerged = new JavaGraph<>(witness.apart(), translation);
    int number = witness.unmerged();
    var state = unmerged.value(number);
    var path = unmerged.path(number);
    var spec = steps(graph, witness.merged());
    var ours = steps(witness.apart(), number);
    var truths = unmerged.truths(number);
    var differing = javaSide.truths(witness.merged()); // becomes the predicates that differ
    differing.xor(truths);
    if (!differing.isEmpty()) {
      int first = differing.nextSetBit(0);
      boolean holds = truths.get(first);
      var mismatch =
          new Mismatch.Truth(path, state, javaSide.predicates().get(first), !holds, holds);
      return findingAt(unmerged, number, mismatch, Unmatched.NONE);
    } else if (!matcher.keys(state, spec).equals(matcher.keys(state, ours))) {
      var mismatch = new Mismatch.Steps(path, state, StepComparison.extraSteps(spec, ours));
      return findingAt(unmerged, number, mismatch, Unmatched.NONE);
    }
    return null;
  }

  private List<TraceStep> steps(StateGraph<S, E> of, int number) {
    var steps = new ArrayList<TraceStep>();
    of.forEachStep(
        number,
        (event, next) ->
            steps.add(new TraceStep(translation.action(event), translation.state(of.state(next)))));
    return steps;
  }

  /// Returns the finding for a mismatch in the state of `side` with this number.
  private Finding<S, E> findingAt(
      JavaGraph<S, E> side, int number, Mismatch mismatch, Unmatched unmatched) {
    return new Finding<>(
        mismatch, ifSeveralStarts(side.start(number)), side.javaPath(number), unmatched);
  }

  @Nullable Value ifSeveralStarts(Value start) {
    return graph.starts() > 1 ? start : null;
  }
}
