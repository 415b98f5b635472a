package tern.checker.conform;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.engine.explore.StateGraph;
import tern.tla.tlc.Behaviour;
import tern.tla.tlc.Expansion;
import tern.tla.tlc.GraphListener;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.Verdict;
import tern.tla.translate.Translation;
import tern.tla.wire.Fault;

/// Compares the state graph of the Java side, which is Tern's kernel or a user's class, with the
/// graph that TLC reports. It proceeds state by state, and stops at the first difference.
///
/// TLC expands states in the order in which it finds them. So while the two graphs agree, this
/// class can predict which state TLC will report next. It still compares the reported state with
/// the predicted one in full, which detects a fingerprint collision in TLC.
public final class Conformance<S, E> implements GraphListener {
  private final JavaGraph<S, E> javaSide;
  private final StateGraph<S, E> graph;
  private final StateComparer<S, E> comparer;
  private final ConformProgress progress;
  private final IntPredicate expand;
  private final IdentityHashMap<E, Long> events = new IdentityHashMap<>();

  /// The numbers of the states that TLC has found, and of those that it has yet to expand.
  private final BitSet found = new BitSet();

  private final Deque<Integer> waiting = new ArrayDeque<>();

  /// The number of states that have been compared and found equal.
  private int equalStates;

  /// The number of the state that was compared last.
  private int last;

  /// The mismatch that has stopped the comparison; null while the graphs agree.
  private @Nullable Finding<S, E> recorded;

  /// Creates a comparison, to be passed to TLC as its [GraphListener].
  ///
  /// @param graph the Java side's complete state graph
  /// @param progress a callback that is called after each state, and can cancel the comparison
  public Conformance(
      StateGraph<S, E> graph, Translation<S, E> translation, ConformProgress progress) {
    this(
        new StateComparer<>(JavaGraph.requireComplete(graph), translation, AllowedDifferences.NONE),
        graph,
        progress,
        /* expand= */ state -> true);
  }

  /// Creates a comparison with a graph that is still being explored.
  ///
  /// @param expand adds a state's successors to `graph`, or returns false if a limit forbids that
  Conformance(
      StateComparer<S, E> comparer,
      StateGraph<S, E> graph,
      ConformProgress progress,
      IntPredicate expand) {
    this.expand = expand;
    this.graph = graph;
    this.comparer = comparer;
    this.javaSide = comparer.javaSide;
    this.progress = progress;
  }

  /// Returns the names of the state predicates that were evaluated on the Java side's graph.
  @Override
  public List<String> predicates() {
    return javaSide.predicates();
  }

  @Override
  public boolean begin(List<Value> theirs) {
    recorded = comparer.compareStarts(theirs);
    if (recorded != null) {
      return false;
    }
    var ours = javaSide.initialStates();
    theirs.forEach(state -> enqueue(Objects.requireNonNull(ours.get(state))));
    return true;
  }

  @Override
  public boolean next(Expansion theirs) {
    last = dequeue(theirs.state());
    if (!expand.test(last)) {
      return false;
    }
    recorded = compareState(last, theirs);
    if (recorded != null) {
      return false;
    }
    equalStates++;
    return progress.at(equalStates, graph.size());
  }

  @Override
  public void fail(Value state, Fault fault) {
    recorded = comparer.unevaluated(dequeue(state), fault);
  }

  /// Returns the number of states that have been found, but not yet compared.
  int waiting() {
    return waiting.size();
  }

  /// Returns the number of states that both sides have reached.
  int found() {
    return equalStates + waiting.size();
  }

  /// Returns the first so many of the [#waiting] states, which [#next] must get in this order.
  List<Value> expected(int count) {
    return waiting.stream().limit(count).map(javaSide::value).toList();
  }

  boolean hasMismatch() {
    return recorded != null;
  }

  /// Forgets a mismatch that [#next] has found, so that its state is expected again. Returns the
  /// states on a shortest path to that state.
  List<Value> retract() {
    recorded = null;
    waiting.addFirst(last);
    return javaSide.statesOnPath(last);
  }

  /// Throws an [IllegalArgumentException] if two of the compared states have one translation.
  void requireDistinct() {
    javaSide.requireDistinct();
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
    var result = comparer.compare(at, theirs);
    if (result.finding() != null) {
      result.all().forEach(javaSide::forget);
      return result.finding();
    }
    javaSide.addToHash(at, result.shared());
    for (var edge : result.shared().values()) {
      events.merge(edge.event(), 1L, Long::sum);
      enqueue(edge.target());
    }
    result.all().stream().filter(edge -> !found.get(edge.target())).forEach(javaSide::forget);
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

  /// Records a mismatch that was found after TLC's search.
  void record(Finding<S, E> finding) {
    recorded = finding;
  }

  private Certificate certificate(SortedMap<String, Long> actions) {
    return new Certificate(
        equalStates,
        javaSide.transitions(),
        comparer.matcher.repeated(),
        comparer.matcher.specActions(),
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
    return new HashMap<>(events);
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
    var start = comparer.ifSeveralStarts(behaviour.steps().getFirst().state());
    List<ActionCall> path = behaviour.steps().stream().skip(1).map(TraceStep::action).toList();
    var mismatch =
        new Mismatch.Unevaluated(path, behaviour.steps().getLast().state(), fault.toString());
    return new Finding<>(mismatch, start, /* approach= */ null, Unmatched.NONE);
  }
}
