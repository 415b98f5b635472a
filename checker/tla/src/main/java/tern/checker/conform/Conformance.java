package tern.checker.conform;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

/// Compares the state graph of the Java side, which is Tern's kernel or a user's class, with the
/// graph that TLC reports. It proceeds state by state, and stops at the first difference.
///
/// TLC expands states in the order in which it finds them. So while the two graphs agree, this
/// class can predict which state TLC will report next. It still compares the reported state with
/// the predicted one in full, which detects a fingerprint collision in TLC.
public final class Conformance<S, E> implements GraphListener {
  private final JavaGraph<S, E> javaSide;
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
  private int equalStates;

  /// The mismatch that has stopped the comparison; null while the graphs agree.
  private @Nullable Finding<S, E> recorded;

  /// Creates a comparison, to be passed to TLC as its [GraphListener].
  ///
  /// @param graph the Java side's complete state graph
  /// @param progress a callback that is called after each state, and can cancel the comparison
  public Conformance(
      StateGraph<S, E> graph, Translation<S, E> translation, ConformProgress progress) {
    this(
        JavaGraph.requireComplete(graph),
        translation,
        progress,
        /* expand= */ state -> true,
        AllowedDifferences.NONE);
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
    this.javaSide = new JavaGraph<>(graph, translation);
    this.progress = progress;
  }

  /// Returns the names of the state predicates that were evaluated on the Java side's graph.
  @Override
  public List<String> predicates() {
    return javaSide.predicates();
  }

  @Override
  public boolean begin(List<Value> theirs) {
    var all = javaSide.initialStates();
    var spec = Set.copyOf(theirs);
    // Bounds can excuse only additional states of the Java side, never a missing one.
    boolean coversSpec = !spec.isEmpty() && all.keySet().containsAll(spec);
    var ours = coversSpec ? withinBounds(all, spec) : all;
    if (!spec.equals(ours.keySet())) {
      boolean boundExcludesStart = coversSpec && !ours.keySet().containsAll(spec);
      var unmatched = boundExcludesStart ? Unmatched.START_OUTSIDE : Unmatched.NONE;
      recorded = Finding.inInitialStates(beginning(theirs, ours.keySet()), unmatched);
      return false;
    }
    theirs.forEach(state -> enqueue(Objects.requireNonNull(ours.get(state))));
    return true;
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

  @Override
  public boolean next(Expansion theirs) {
    int at = dequeue(theirs.state());
    if (!expand.test(at)) {
      return false;
    }
    recorded = compareState(at, theirs);
    if (recorded != null) {
      return false;
    }
    equalStates++;
    return progress.at(equalStates, graph.size());
  }

  @Override
  public void fail(Value state, Fault fault) {
    int at = dequeue(state);
    var mismatch = new Mismatch.Unevaluated(javaSide.path(at), state, fault.toString());
    recorded = findingAt(javaSide, at, mismatch, Unmatched.NONE);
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
    if (number == null || !javaSide.value(number).equals(state)) {
      javaSide.requireDistinct();
      throw new IllegalStateException("TLC expanded a state out of order: " + state);
    }
    return number;
  }

  /// Compares the predicates and steps of a state, and returns any mismatch. If there is none, adds
  /// the state to the hash and queues its new successors.
  private @Nullable Finding<S, E> compareState(int at, Expansion theirs) {
    var names = javaSide.predicates();
    var truths = javaSide.truths(at);
    for (int i = 0; i < names.size(); i++) {
      boolean inJava = truths.get(i);
      boolean inSpec = theirs.truths().get(i);
      if (inJava != inSpec) {
        var mismatch =
            new Mismatch.Truth(javaSide.path(at), theirs.state(), names.get(i), inSpec, inJava);
        return findingAt(javaSide, at, mismatch, Unmatched.NONE);
      }
    }
    var edges = javaSide.steps(at);
    var match = matcher.match(theirs.state(), theirs.successors(), edges);
    if (!match.extra().isEmpty()) {
      var mismatch = new Mismatch.Steps(javaSide.path(at), theirs.state(), match.extra());
      return findingAt(javaSide, at, mismatch, match.unmatched());
    }
    javaSide.addToHash(at, match.shared());
    for (var edge : match.shared().values()) {
      events.merge(edge.event(), 1L, Long::sum);
      enqueue(edge.target());
    }
    edges.stream().filter(edge -> !found.get(edge.target())).forEach(javaSide::forget);
    return null;
  }

  /// Returns the outcome of the comparison, given the verdict with which TLC ended.
  ///
  /// @throws TlcException if TLC failed before it reached a state, for example because it cannot
  ///   read the spec
  public Outcome outcome(Verdict verdict) {
    return outcome(verdict, graph::actionCounts);
  }

  /// Returns the outcome of the comparison, with `actions` as the Java side's counts of steps.
  Outcome outcome(Verdict verdict, Supplier<SortedMap<String, Long>> actions) {
    var first = firstFinding(verdict);
    if (first != null) {
      return new Outcome.Different(first.mismatch(), equalStates);
    }
    if (isComplete()) {
      return new Outcome.Equal(certificate(actions.get()));
    }
    if (verdict instanceof Verdict.Holds) {
      javaSide.requireDistinct();
      throw new IllegalStateException(
          "TLC reported only %s of %s states".formatted(equalStates, found.cardinality()));
    }
    return new Outcome.Unfinished(equalStates);
  }

  /// Whether the outcome is [Outcome.Equal], given the verdict with which TLC ended.
  boolean isEqual(Verdict verdict) {
    return firstFinding(verdict) == null && isComplete();
  }

  /// Whether every state that TLC has found has been compared.
  private boolean isComplete() {
    return equalStates > 0 && equalStates == found.cardinality();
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
    var differing = javaSide.truths(witness.merged()); // becomes the predicates that differ
    differing.xor(truths);
    if (!differing.isEmpty()) {
      int first = differing.nextSetBit(0);
      boolean holds = truths.get(first);
      var mismatch = new Mismatch.Truth(path, state, predicates().get(first), !holds, holds);
      recorded = findingAt(unmerged, number, mismatch, Unmatched.NONE);
    } else if (!matcher.keys(state, spec).equals(matcher.keys(state, ours))) {
      var mismatch = new Mismatch.Steps(path, state, StepComparison.extraSteps(spec, ours));
      recorded = findingAt(unmerged, number, mismatch, Unmatched.NONE);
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
        equalStates,
        javaSide.transitions(),
        matcher.repeated(),
        matcher.specActions(),
        actions,
        digest().graphHash(),
        ComparisonScope.of(javaSide.predicates()));
  }

  /// Returns the first mismatch, given the verdict with which TLC ended; null if there is none.
  @Nullable Finding<S, E> firstFinding(Verdict verdict) {
    return recorded == null && verdict instanceof Verdict.Failed(var fault, var behaviour)
        ? unevaluated(fault, behaviour)
        : recorded;
  }

  /// Returns the number of the Java side's steps that have been compared, for each event.
  Map<E, Long> events() {
    return events;
  }

  /// Returns the hashes of the part of the state graph that has been compared so far. If the
  /// outcome is [Outcome.Equal], they identify both TLC's whole graph and the Java side's.
  public GraphDigest digest() {
    return javaSide.digest();
  }

  /// Returns the mismatch for a state in which TLC could not evaluate the spec. `behaviour` is
  /// TLC's path to that state, along which the spec and the Java side agree.
  private Finding<S, E> unevaluated(Fault fault, Behaviour behaviour) {
    if (behaviour.steps().isEmpty() || fault.kind() == Fault.Kind.SYSTEM) {
      throw new TlcException(fault, /* state= */ null);
    }
    var start = ifSeveralStarts(behaviour.steps().getFirst().state());
    List<ActionCall> path = behaviour.steps().stream().skip(1).map(TraceStep::action).toList();
    var mismatch =
        new Mismatch.Unevaluated(path, behaviour.steps().getLast().state(), fault.toString());
    return new Finding<>(mismatch, start, /* approach= */ null, Unmatched.NONE);
  }
}
