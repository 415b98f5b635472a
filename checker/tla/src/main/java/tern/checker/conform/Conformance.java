package tern.checker.conform;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.MergeCheck;
import tern.checker.engine.StateGraph;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.Behaviour;
import tern.checker.tlc.Expansion;
import tern.checker.tlc.GraphListener;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.TraceStep;
import tern.checker.tlc.Verdict;
import tern.checker.tlc.wire.Fault;
import tern.checker.value.Diff;
import tern.checker.value.Value;

/// Compares the kernel's state graph with the graph that TLC reports, state by state, and stops at
/// the first difference.
///
/// TLC expands states in the order in which it finds them. So while the two graphs agree, this
/// class can predict which state TLC will report next. It still compares the reported state with
/// the predicted one in full, which detects a fingerprint collision in TLC.
public final class Conformance<S, E> implements GraphListener {
  private final JavaGraph<S, E> kernel;
  private final StateGraph<S, E> graph;
  private final Translation<S, E> translation;
  private final ConformProgress progress;
  private final IntPredicate expand;
  private final AllowedDifferences allowed;
  private final StepMatcher<E> matcher;
  private final Map<E, Long> events = new HashMap<>();

  /// The numbers of the states that TLC has found, and of those that it has yet to expand.
  private final BitSet found = new BitSet();

  private final Queue<Integer> waiting = new ArrayDeque<>();

  /// The number of states that have been compared and found equal.
  private int done;

  private @Nullable Finding<S, E> finding;

  /// Creates a comparison, to be passed to TLC as its [GraphListener].
  ///
  /// @param graph the kernel's complete state graph
  /// @param progress a callback that is called after each state, and can cancel the comparison
  public Conformance(
      StateGraph<S, E> graph, Translation<S, E> translation, ConformProgress progress) {
    this(JavaGraph.complete(graph), translation, progress, state -> true, AllowedDifferences.NONE);
  }

  /// Creates a comparison with a graph that is still being explored.
  ///
  /// @param expand adds a state's successors to `graph`, or returns false if a limit forbids that
  Conformance(
      StateGraph<S, E> graph,
      Translation<S, E> translation,
      ConformProgress progress,
      IntPredicate expand,
      AllowedDifferences allowed) {
    this.expand = expand;
    this.allowed = allowed;
    this.matcher = new StepMatcher<>(allowed);
    this.graph = graph;
    this.translation = translation;
    this.kernel = new JavaGraph<>(graph, translation);
    this.progress = progress;
  }

  /// Returns the names of the state predicates that were evaluated on the kernel's graph.
  @Override
  public List<String> predicates() {
    return kernel.predicates();
  }

  @Override
  public boolean begin(List<Value> theirs) {
    var ours = new LinkedHashMap<Value, Integer>();
    for (int number = 0; number < graph.starts(); number++) {
      kernel.requireSame(ours.putIfAbsent(kernel.value(number), number), number);
    }
    var spec = Set.copyOf(theirs);
    var unmatched = Unmatched.NONE;
    if (!spec.isEmpty() && ours.keySet().containsAll(spec)) {
      ours.values().removeIf(allowed::isOutside);
      if (!ours.keySet().containsAll(spec)) {
        unmatched = Unmatched.START_OUTSIDE;
      }
      if (!spec.containsAll(ours.keySet())) {
        notIn(allowed.unconstrainedStarts(), spec).forEach(ours::remove);
      }
    }
    if (!spec.equals(ours.keySet())) {
      finding = new Finding<>(beginning(theirs, ours.keySet()), null, null, unmatched);
      return false;
    }
    theirs.forEach(state -> enqueue(ours.getOrDefault(state, StateGraph.INITIAL)));
    return true;
  }

  /// Describes how the initial states of the spec (`theirs`) and of the kernel (`ours`) differ.
  private static Mismatch beginning(List<Value> theirs, Set<Value> ours) {
    var onlySpec = notIn(theirs, ours);
    var onlyKernel = notIn(ours, Set.copyOf(theirs));
    return new Mismatch.Beginning(
        Stream.concat(onlySpec.stream(), theirs.stream().filter(ours::contains)).toList(),
        onlyKernel.isEmpty() ? ours.iterator().next() : onlyKernel.getFirst(),
        onlySpec.isEmpty() || onlyKernel.isEmpty()
            ? List.of()
            : Diff.between(onlySpec.getFirst(), onlyKernel.getFirst()));
  }

  private static <T> List<T> notIn(Collection<T> some, Set<T> others) {
    return some.stream().filter(it -> !others.contains(it)).toList();
  }

  @Override
  public boolean next(Expansion theirs) {
    int at = dequeue(theirs.state());
    if (!expand.test(at)) {
      return false;
    }
    finding = compareState(at, theirs);
    if (finding != null) {
      return false;
    }
    done++;
    return progress.at(done, graph.size());
  }

  @Override
  public void fail(Value state, Fault fault) {
    int at = dequeue(state);
    var mismatch = new Mismatch.Unevaluated(kernel.path(at), state, fault.toString());
    finding = findingAt(kernel, at, mismatch, Unmatched.NONE);
  }

  /// Returns the finding for a mismatch in the state of `side` with this number.
  private Finding<S, E> findingAt(
      JavaGraph<S, E> side, int number, Mismatch mismatch, Unmatched unmatched) {
    return new Finding<>(
        mismatch, ifSeveralStarts(side.start(number)), side.javaPath(number), unmatched);
  }

  private @Nullable Value ifSeveralStarts(Value start) {
    return graph.starts() > 1 ? start : null;
  }

  private void enqueue(int number) {
    if (!found.get(number)) {
      found.set(number);
      waiting.add(number);
    }
  }

  private int dequeue(Value state) {
    Integer number = waiting.poll();
    if (number == null || !kernel.value(number).equals(state)) {
      kernel.requireDistinct();
      throw new IllegalStateException("TLC expanded a state out of order: " + state);
    }
    return number;
  }

  /// Compares the predicates and steps of a state, and returns any mismatch. If there is none, adds
  /// the state to the hash and queues its new successors.
  private @Nullable Finding<S, E> compareState(int at, Expansion theirs) {
    var names = kernel.predicates();
    var truths = kernel.truths(at);
    for (int i = 0; i < names.size(); i++) {
      boolean ours = truths.get(i);
      if (ours != theirs.truths().get(i)) {
        var mismatch =
            new Mismatch.Truth(kernel.path(at), theirs.state(), names.get(i), !ours, ours);
        return findingAt(kernel, at, mismatch, Unmatched.NONE);
      }
    }
    var edges = kernel.steps(at);
    var match = matcher.match(theirs.state(), theirs.successors(), edges);
    if (!match.extra().isEmpty()) {
      var mismatch = new Mismatch.Steps(kernel.path(at), theirs.state(), match.extra());
      return findingAt(kernel, at, mismatch, match.unmatched());
    }
    kernel.addToHash(at, match.shared());
    for (var edge : match.shared().values()) {
      events.merge(edge.event(), 1L, Long::sum);
      enqueue(edge.target());
    }
    edges.stream().filter(edge -> !found.get(edge.target())).forEach(kernel::forget);
    return null;
  }

  /// Returns the outcome of the comparison, given the verdict with which TLC ended.
  ///
  /// @throws TlcException if TLC failed before it reached a state, for example because it cannot
  ///   read the spec
  public Outcome outcome(Verdict verdict) {
    return outcome(verdict, graph::actionCounts);
  }

  /// Returns the outcome of the comparison, with `actions` as the kernel's counts of steps.
  Outcome outcome(Verdict verdict, Supplier<SortedMap<String, Long>> actions) {
    var first = finding(verdict);
    if (first != null) {
      return new Outcome.Different(first.mismatch(), done);
    }
    if (done > 0 && done == found.cardinality()) {
      return new Outcome.Equal(certificate(actions.get()));
    }
    if (verdict instanceof Verdict.Holds) {
      kernel.requireDistinct();
      throw new IllegalStateException(
          "TLC reported only %s of %s states".formatted(done, found.cardinality()));
    }
    return new Outcome.Unfinished(done);
  }

  /// Whether the state with this number is part of the compared graph.
  boolean isCompared(int number) {
    return found.get(number);
  }

  /// Compares a state that is equal to one that the spec has matched, but distinguishable from it,
  /// and records any mismatch. The spec agrees with the matched state, which thus stands in for it.
  void compareDistinguishable(MergeCheck.Witness<S, E> witness) {
    var unmerged = new JavaGraph<>(witness.apart(), translation);
    int number = witness.unmerged();
    var state = unmerged.value(number);
    var path = unmerged.path(number);
    var spec = steps(graph, witness.merged());
    var ours = steps(witness.apart(), number);
    var truths = unmerged.truths(number);
    var differing = kernel.truths(witness.merged());
    differing.xor(truths);
    if (!differing.isEmpty()) {
      int first = differing.nextSetBit(0);
      boolean holds = truths.get(first);
      var mismatch = new Mismatch.Truth(path, state, predicates().get(first), !holds, holds);
      finding = findingAt(unmerged, number, mismatch, Unmatched.NONE);
    } else if (!matcher.keys(state, spec).equals(matcher.keys(state, ours))) {
      var mismatch = new Mismatch.Steps(path, state, StepComparison.extraSteps(spec, ours));
      finding = findingAt(unmerged, number, mismatch, Unmatched.NONE);
    }
  }

  private List<TraceStep> steps(StateGraph<S, E> of, int number) {
    var steps = new ArrayList<TraceStep>();
    of.forEachStep(
        number,
        (event, next) ->
            steps.add(new TraceStep(translation.action(event), translation.state(of.state(next)))));
    return steps;
  }

  private Certificate certificate(SortedMap<String, Long> actions) {
    return new Certificate(
        done,
        kernel.transitions(),
        matcher.repeated(),
        matcher.specActions(),
        actions,
        digest().graphHash(),
        ComparisonScope.of(kernel.predicates()));
  }

  /// Returns the first mismatch, given the verdict with which TLC ended; null if there is none.
  @Nullable Finding<S, E> finding(Verdict verdict) {
    return finding == null && verdict instanceof Verdict.Failed(var fault, var behaviour)
        ? unevaluated(fault, behaviour)
        : finding;
  }

  /// Returns the number of the kernel's steps that have been compared, for each event.
  Map<E, Long> events() {
    return events;
  }

  /// Returns the hashes of the part of the state graph that has been compared so far. If the
  /// outcome is [Outcome.Equal], they identify both TLC's whole graph and the kernel's.
  public GraphDigest digest() {
    return kernel.digest();
  }

  /// Returns the mismatch for a state in which TLC could not evaluate the spec. `behaviour` is
  /// TLC's path to that state, along which the spec and the kernel agree.
  private Finding<S, E> unevaluated(Fault fault, Behaviour behaviour) {
    if (behaviour.steps().isEmpty() || fault.kind() == Fault.Kind.SYSTEM) {
      throw new TlcException(fault, null);
    }
    var start = ifSeveralStarts(behaviour.steps().getFirst().state());
    List<ActionCall> path = behaviour.steps().stream().skip(1).map(TraceStep::action).toList();
    var mismatch =
        new Mismatch.Unevaluated(path, behaviour.steps().getLast().state(), fault.toString());
    return new Finding<>(mismatch, start, null, Unmatched.NONE);
  }
}
