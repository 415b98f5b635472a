package tern.engine.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.checker.engine.Step;
import tern.engine.explore.Cursor;
import tern.engine.explore.StateGraph;
import tern.engine.liveness.LivenessProblem.Response;

/// Decides one leads-to property. It first collects the traps: the states in which a fair behaviour
/// can stay, or through which it can cycle, while the goal is false. It then searches breadth first
/// for a path from a state that satisfies the premise to a trap, on which the goal is false too.
final class LeadsToSearch<S, E> {
  private static final int UNSEEN = -1;

  private final Response<S> response;
  private final StateGraph<S, E> graph;
  private final Cursor<S, E> cursor;
  private final FairnessConditions<E> fairness;
  private final BitSet traps = new BitSet();

  /// The states in which the goal is false and a node has failed fatally.
  private final BitSet failed = new BitSet();

  private final List<int[]> cycles = new ArrayList<>();

  LeadsToSearch(
      Response<S> response,
      StateGraph<S, E> graph,
      Cursor<S, E> cursor,
      FairnessConditions<E> fairness) {
    this.response = response;
    this.graph = graph;
    this.cursor = cursor;
    this.fairness = fairness;
  }

  /// Records a state in which the goal is false and a behaviour may stop.
  void addStop(int state, boolean hasFailed) {
    (hasFailed ? failed : traps).set(state);
  }

  /// Records a fair set of states in which the goal is false.
  void addCycle(Subgraph part) {
    cycles.add(part.states());
    Arrays.stream(part.states()).forEach(traps::set);
  }

  TerminationResult<S, E> result() {
    var property = response.obligation().property();
    if (traps.isEmpty() && failed.isEmpty()) {
      return new TerminationResult<>(property, 0, Optional.empty());
    }
    var search = new PendingSearch();
    int[] pending = search.run();
    return new TerminationResult<>(
        property,
        (int) Arrays.stream(pending).filter(failed::get).count(),
        Arrays.stream(pending)
            .filter(traps::get)
            .boxed()
            .findFirst()
            .map(trap -> lasso(trap, search.predecessors)));
  }

  /// The breadth-first search for the states in which the goal can be pending.
  private final class PendingSearch {
    /// The predecessor of each state reached, or the state itself if the goal becomes pending
    /// there.
    private final int[] predecessors = new int[graph.size()];

    private final IntStack queue = new IntStack();

    /// Returns the states, ordered by the fewest steps from an initial state with which the goal is
    /// pending in them.
    int[] run() {
      Arrays.fill(predecessors, UNSEEN);
      var successors = new IntStack();
      int last = response.atStart() ? graph.starts() : graph.size();
      int state = 0;
      int head = 0;
      while (state < last || head < queue.size()) {
        // The graph's next level joins the queue together with the pending states of that depth.
        for (int begin = state; state < last && isInLevel(state, begin); state++) {
          if (predecessors[state] == UNSEEN && holds(response.premise(), state)) {
            reach(/* before= */ state, state);
          }
        }
        for (int end = queue.size(); head < end; head++) {
          cursor.go(queue.get(head));
          cursor.forEachStep((event, fair, to) -> successors.push(to));
          for (int to : successors.popFrom(0)) {
            reach(queue.get(head), to);
          }
        }
      }
      return queue.toArray();
    }

    private void reach(int before, int state) {
      if (predecessors[state] == UNSEEN) {
        predecessors[state] = before;
        if (!holds(response.goal(), state)) {
          queue.push(state);
        }
      }
    }
  }

  /// Whether a state is in the breadth-first level that begins with the state `levelBegin`.
  private boolean isInLevel(int state, int levelBegin) {
    return state < graph.starts() || graph.parent(state) < levelBegin;
  }

  private boolean holds(Predicate<S> test, int state) {
    cursor.go(state);
    return test.test(cursor.state());
  }

  private Lasso<S, E> lasso(int trap, int[] predecessors) {
    var back = new ArrayList<Step<S, E>>();
    int at = trap;
    for (; predecessors[at] != at; at = predecessors[at]) {
      back.add(new Step<>(eventBetween(predecessors[at], at), graph.state(at)));
    }
    var toPremise = graph.path(at);

    var cycle =
        cycles.stream()
            .filter(states -> Arrays.binarySearch(states, trap) >= 0)
            .findFirst()
            .map(states -> Subgraph.of(states, cursor, fairness, node -> {}))
            .map(part -> FairCycle.of(part, trap, graph, cursor))
            .orElse(List.of());
    return new Lasso<>(
        response.obligation(), toPremise.then(back.reversed()), cycle, toPremise.length());
  }

  private E eventBetween(int state, int successor) {
    var events = new ArrayList<E>();
    graph.forEachStep(
        state,
        (event, to) -> {
          if (to == successor) {
            events.add(event);
          }
        });
    return events.getFirst();
  }
}
