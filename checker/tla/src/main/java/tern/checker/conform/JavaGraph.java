package tern.checker.conform;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tern.checker.engine.Path;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.checker.value.ValueInterner;
import tern.engine.explore.StateGraph;
import tern.engine.store.PagedArray;
import tern.tla.translate.ByName;
import tern.tla.translate.Translation;

/// The state graph of the Java side of a comparison, translated to TLA+ values on demand. Each
/// state is translated once, and the translations share their equal parts.
final class JavaGraph<S, E> {
  private final StateGraph<S, E> graph;
  private final Translation<S, E> translation;
  private final GraphHash hash = new GraphHash();
  private final List<String> predicates = new ArrayList<>();

  /// The index of each of the `predicates` among the graph's questions.
  private final List<Integer> questions = new ArrayList<>();

  private final ValueInterner interner = new ValueInterner();

  /// The translation and the digest of each state by its number; null where none has been needed.
  private final PagedArray<Value> values = new PagedArray<>();

  private final PagedArray<GraphHash.Digest> digests = new PagedArray<>();

  /// The graph has one object for each event. Records of different classes often share a hash code.
  private final IdentityHashMap<E, ActionCall> actions = new IdentityHashMap<>();

  private final Map<ActionCall, String> labels = new HashMap<>();

  private long transitions;

  /// A step with its event, and the number of the state that it leads to.
  record Edge<E>(TraceStep step, E event, int target) {}

  JavaGraph(StateGraph<S, E> graph, Translation<S, E> translation) {
    this.graph = graph;
    this.translation = translation;
    for (int i = 0; i < graph.questions().size(); i++) {
      if (graph.questions().get(i).isOfStates()) {
        predicates.add(graph.questions().get(i).name());
        questions.add(i);
      }
    }
    hash.addPredicates(predicates);
  }

  /// Returns `graph`, or throws an [IllegalArgumentException] if it is incomplete.
  static <S, E> StateGraph<S, E> requireComplete(StateGraph<S, E> graph) {
    if (!graph.complete()) {
      throw new IllegalArgumentException("the state graph is incomplete");
    }
    return graph;
  }

  /// Returns the names of the state predicates that were evaluated on the graph.
  List<String> predicates() {
    return predicates;
  }

  /// Returns one bit for each of the [#predicates], which is set if that predicate holds in the
  /// state with the given number.
  BitSet truths(int number) {
    var truths = new BitSet(questions.size());
    var falses = questions.isEmpty() ? new BitSet() : graph.falseQuestions(number);
    for (int i = 0; i < questions.size(); i++) {
      if (!falses.get(questions.get(i))) {
        truths.set(i);
      }
    }
    return truths;
  }

  /// Returns the state with this number as a TLA+ value.
  Value value(int number) {
    var value = values.get(number);
    if (value == null) {
      value = interner.shareParts(translate(number));
      values.set(number, value);
    }
    return value;
  }

  /// Returns the steps from the state with this number.
  ///
  /// @throws IllegalArgumentException if two of the state and its successors have one translation
  List<Edge<E>> steps(int number) {
    var steps = new ArrayList<Edge<E>>();
    var numbers = new HashMap<Value, Integer>();
    numbers.put(value(number), number);
    graph.forEachStep(
        number,
        (event, next) -> {
          var value = value(next);
          putDistinct(numbers, value, next);
          steps.add(new Edge<>(new TraceStep(action(event), value), event, next));
        });
    return steps;
  }

  /// Adds the state with this number and these of its steps to the graph's hash. It must be called
  /// at most once for each state.
  void addToHash(int number, Map<TraceStep, Edge<E>> steps) {
    steps.forEach((step, edge) -> addStep(number, step.action(), edge.target()));
    addState(number);
  }

  /// Adds the state with this number and all its steps to the graph's hash.
  void addWithAllSteps(int number) {
    graph.forEachStep(number, (event, next) -> addStep(number, action(event), next));
    addState(number);
  }

  private void addStep(int from, ActionCall action, int to) {
    hash.addStep(
        digestOf(from), labels.computeIfAbsent(action, ActionCall::toString), digestOf(to));
    transitions++;
  }

  private void addState(int number) {
    if (number < graph.starts()) {
      hash.addInitial(digestOf(number));
    }
    hash.addTruths(digestOf(number), truths(number));
  }

  /// Drops the translations of a step that was left out, since they may be provisional.
  void forget(Edge<E> edge) {
    values.set(edge.target(), null);
    actions.remove(edge.event());
  }

  private GraphHash.Digest digestOf(int number) {
    return digests.get(number, () -> hash.state(value(number)));
  }

  /// Returns the graph's hashes, which cover the states and steps that have been added so far.
  GraphDigest digest() {
    return hash.result();
  }

  /// Throws an [IllegalArgumentException] if two of the states seen so far have one translation.
  void requireDistinct() {
    var numbers = new HashMap<GraphHash.Digest, Integer>();
    for (int number = 0; number < graph.size(); number++) {
      if (number < graph.starts() || digests.get(number) != null) {
        putDistinct(numbers, digestOf(number), number);
      }
    }
  }

  /// Returns the number of each initial state by its translation, in the graph's order.
  ///
  /// @throws IllegalArgumentException if two initial states have one translation
  Map<Value, Integer> initialStates() {
    var numbers = new LinkedHashMap<Value, Integer>();
    for (int number = 0; number < graph.starts(); number++) {
      putDistinct(numbers, value(number), number);
    }
    return numbers;
  }

  /// Maps a state's translation, or a digest of it, to the state's number.
  ///
  /// @throws IllegalArgumentException if `numbers` has another state under that key
  private <K> void putDistinct(Map<K, Integer> numbers, K key, int number) {
    Integer other = numbers.putIfAbsent(key, number);
    if (other != null && other != number) {
      throw sameTranslation(other, number);
    }
  }

  /// Returns the error for two states that have one translation.
  private IllegalArgumentException sameTranslation(int other, int number) {
    if (graph.state(other).equals(graph.state(number))) {
      return new IllegalArgumentException(
          "state(nodes, links, purse) returns %s for two different states: include every node, channel and budget"
              .formatted(graph.state(number)));
    }
    var names = ByName.total();
    var differences =
        Diff.between(names.value(graph.state(other)), names.value(graph.state(number)));
    return new IllegalArgumentException(
        "two states differ (%s), but both are translated to %s: each state needs a value of its own"
            .formatted(
                differences.isEmpty()
                    ? graph.state(other) + " vs " + graph.state(number)
                    : differences.getFirst(),
                translate(number)));
  }

  /// Returns the number of steps that have been added to the graph's hash so far.
  long transitions() {
    return transitions;
  }

  /// Returns the actions on a shortest path from an initial state to the state with this number.
  List<ActionCall> path(int number) {
    return graph.path(number).steps().stream().map(step -> action(step.event())).toList();
  }

  /// Returns the states of the [#path] to the state with this number.
  List<Value> statesOnPath(int number) {
    var path = graph.path(number);
    return IntStream.rangeClosed(0, path.length())
        .mapToObj(it -> translation.state(path.state(it)))
        .toList();
  }

  /// Returns the initial state of the [#path] to the state with this number.
  Value start(int number) {
    return translation.state(graph.path(number).initial());
  }

  /// Returns the [#path] to the state with this number, with its Java states and events.
  Path<S, E> javaPath(int number) {
    return graph.path(number);
  }

  private ActionCall action(E event) {
    return actions.computeIfAbsent(event, translation::action);
  }

  private Value translate(int number) {
    return translation.state(graph.state(number));
  }
}
