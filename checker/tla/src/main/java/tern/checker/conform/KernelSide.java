package tern.checker.conform;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tern.checker.engine.StateGraph;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// The kernel's state graph, translated to TLA+ values on demand.
///
/// A state's translation is cached when a step first reaches the state, and dropped once the
/// state's own steps have been processed. A later step that leads back to the state therefore
/// translates it again.
final class KernelSide<S, E> {
  private final StateGraph<S, E> graph;
  private final Translation<S, E> translation;
  private final GraphHash hash = new GraphHash();
  private final List<String> predicates = new ArrayList<>();
  private final List<Integer> questions = new ArrayList<>();
  private final Map<Integer, Value> frontier = new HashMap<>();
  private final Map<E, ActionCall> actions = new HashMap<>();
  private final Map<E, String> labels = new HashMap<>();
  private GraphHash.Digest[] digests;
  private final BitSet taken = new BitSet();
  private long transitions;

  KernelSide(StateGraph<S, E> graph, Translation<S, E> translation) {
    this.graph = graph;
    this.translation = translation;
    this.digests = new GraphHash.Digest[graph.size()];
    for (int i = 0; i < graph.questions().size(); i++) {
      if (graph.questions().get(i).isOfStates()) {
        predicates.add(graph.questions().get(i).name());
        questions.add(i);
      }
    }
    hash.addPredicates(predicates);
  }

  /// Returns `graph`, or throws an [IllegalArgumentException] if it is incomplete.
  static <S, E> StateGraph<S, E> complete(StateGraph<S, E> graph) {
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
    var truths = new BitSet();
    for (int i = 0; i < questions.size(); i++) {
      truths.set(i, graph.isTrue(questions.get(i), number));
    }
    return truths;
  }

  /// Returns the state with this number as a TLA+ value.
  Value value(int number) {
    return taken.get(number)
        ? translate(number)
        : frontier.computeIfAbsent(number, this::translate);
  }

  /// Returns the steps from the state with this number. Each step is mapped to the number of the
  /// state that it leads to. Also adds the state and its steps to the graph's hash, so it must be
  /// called at most once for each state.
  Map<TraceStep, Integer> takeSteps(int number) {
    var steps = new LinkedHashMap<TraceStep, Integer>();
    take(number, (event, next) -> steps.put(new TraceStep(action(event), value(next)), next));
    return steps;
  }

  /// Adds the state with this number, and its outgoing steps, to the graph's hash. Use this instead
  /// of `takeSteps` when only the hash is needed.
  void addToHash(int number) {
    take(number, (call, next) -> {});
  }

  private void take(int number, StateGraph.StepVisitor<E> visitor) {
    var from = digest(number);
    if (number < graph.starts()) {
      hash.addInitial(from);
    }
    hash.addTruths(from, truths(number));
    graph.forEachStep(
        number,
        (event, successor) -> {
          visitor.visit(event, successor);
          hash.addStep(from, label(event), digest(successor));
          transitions++;
        });
    frontier.remove(number);
    taken.set(number);
  }

  private GraphHash.Digest digest(int number) {
    if (number >= digests.length) {
      digests = Arrays.copyOf(digests, graph.size());
    }
    if (digests[number] == null) {
      digests[number] = hash.state(value(number));
    }
    return digests[number];
  }

  /// Returns the graph's hashes, which cover the states passed to `takeSteps` or `addToHash` so
  /// far, and their steps.
  GraphDigest digest() {
    return hash.result();
  }

  /// Throws an [IllegalArgumentException] if two of the states seen so far have one translation.
  void requireDistinct() {
    var numbers = new HashMap<GraphHash.Digest, Integer>();
    for (int number = 0; number < digests.length; number++) {
      var other =
          digests[number] == null && number >= graph.starts()
              ? null
              : numbers.putIfAbsent(digest(number), number);
      if (other != null && graph.state(other).equals(graph.state(number))) {
        throw new IllegalArgumentException(
            "state(nodes, links, purse) returns %s for two different states: include every node, channel and budget"
                .formatted(graph.state(number)));
      }
      if (other != null) {
        throw new IllegalArgumentException(
            "the states %s and %s are both translated to %s: each state needs a value of its own"
                .formatted(graph.state(other), graph.state(number), translate(number)));
      }
    }
  }

  /// Returns the number of steps that have been added to the graph's hash so far.
  long transitions() {
    return transitions;
  }

  /// Returns the actions on a shortest path from an initial state to the state with this number.
  List<ActionCall> path(int number) {
    return graph.path(number).steps().stream().map(step -> action(step.event())).toList();
  }

  /// Returns the initial state of that path.
  Value start(int number) {
    return translation.state(graph.path(number).initial());
  }

  private ActionCall action(E event) {
    return actions.computeIfAbsent(event, translation::action);
  }

  private String label(E event) {
    return labels.computeIfAbsent(event, unused -> action(event).toString());
  }

  private Value translate(int number) {
    return translation.state(graph.state(number));
  }
}
