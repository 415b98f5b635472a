package tern.engine.explore;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.explore.SharedCounts.Witness;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.TransitionCache;
import tern.engine.store.VectorWriter;
import tern.engine.system.Encoding;
import tern.engine.system.Guard;
import tern.engine.system.OnException;
import tern.engine.system.Question;

/// One process's view of a system that several processes explore together. A state is a vector of
/// ids that mean the same in every process, provided that all [add][#add] the same values in the
/// same order. Equal states have equal vectors. Thread-safe.
public final class DistributedSystem<S, N, M, E> {
  final TransitionCache<S, N, M, E> cache;
  final PropertyEvaluator<S, N> evaluator;
  final GlobalIds<N, M> ids;
  final List<Question<S, N>> questions;

  /// An encoded value of one place of the state vector.
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  public record Value(int place, byte[] bytes) implements Serializable {}

  /// Prepares a system. As with [Explorer#catching], an exception of a user's code is a violation.
  public DistributedSystem(
      NodeSystem<S, N, M, E> system, List<Question<S, N>> questions, Encoding<N, M, E> encoding) {
    this.cache = TransitionCache.forQuestions(Guard.of(system), questions, OnException.RECORD);
    this.evaluator = new PropertyEvaluator<>(questions, cache);
    this.ids = new GlobalIds<>(cache, encoding);
    this.questions = questions;
  }

  /// Returns the length of a state vector.
  public int places() {
    return cache.tree.places;
  }

  /// Gives a value the next id of its place, and returns true, unless an equal value has an id.
  public boolean add(Value value) {
    return ids.add(value.place, ids.decode(value.place, value.bytes));
  }

  /// Returns the values of the initial states that have no id yet.
  public List<Value> initialValues() {
    var worker = worker();
    localStarts().forEach(worker::noteValues);
    return worker.newValues();
  }

  /// Returns the initial states. Their values must have been added.
  public List<int[]> initialStates() {
    return localStarts().stream().map(this::sharedVector).toList();
  }

  private List<int[]> localStarts() {
    var starts = new ArrayList<int[]>();
    for (int start = 0; start < cache.starts(); start++) {
      starts.add(new int[places()]);
      cache.initial(start, starts.getLast());
    }
    return starts;
  }

  private int[] sharedVector(int[] cells) {
    return IntStream.range(0, places()).map(place -> sharedId(place, cells[place])).toArray();
  }

  /// Returns the shared id of a value that must have been added.
  int sharedId(int place, int localId) {
    int id = ids.shared(place, localId);
    if (id == GlobalIds.ABSENT) {
      throw differs();
    }
    return id;
  }

  /// Returns the exception for a protocol whose states or steps depend on the process.
  public static InvalidProtocolException differs() {
    return new InvalidProtocolException(
        "the protocol takes different steps in different processes",
        "do not let a result depend on hash codes or on the order of a set or map");
  }

  /// Returns a new worker, for one thread.
  public DistributedWorker<S, N, M, E> worker() {
    return new DistributedWorker<>(this);
  }

  /// Returns a graph that has the counts and verdicts of the whole search, but of its states only
  /// the witnesses, and the paths to those that are violations. Each witness is checked again.
  ///
  /// @param paths returns the states of a shortest path from an initial state to a witness
  public StateGraph<S, E> excerpt(
      StateGraph.Overall overall, Function<Witness, List<int[]>> paths) {
    var counts = overall.counts();
    var graph = new StateGraph<>(cache, evaluator, questions);
    var worker = new Worker<>(cache, evaluator);
    var writer = new VectorWriter(cache.tree);
    var cells = new int[cache.tree.cells()];
    // The graph takes the lowest state number for the first witness of each violation.
    var order = Comparator.comparing(Witness::isGoal).thenComparingInt(Witness::depth);
    for (var witness : counts.witnesses().values().stream().sorted(order).toList()) {
      int number = StateGraph.INITIAL;
      for (int[] state : witness.isGoal() ? List.of(witness.state()) : paths.apply(witness)) {
        for (int place = 0; place < state.length; place++) {
          cells[place] = ids.local(place, state[place]);
        }
        number = graph.add(writer.write(cells), number);
      }
      var chunk = new Chunk(/* sequence= */ 0, number, /* count= */ 1);
      worker.expand(chunk, graph.sleepSets(), SearchTask.Until.EXHAUSTED, () -> false);
      graph.addCounts(chunk);
    }
    graph.setOverall(overall);
    long confirmed =
        graph.failures().size()
            + graph.caught().size()
            + graph.verdicts().stream().filter(it -> it.witness().isPresent()).count();
    if (confirmed != counts.witnesses().size()) {
      throw differs();
    }
    return graph;
  }
}
