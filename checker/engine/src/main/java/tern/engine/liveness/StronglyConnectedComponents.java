package tern.engine.liveness;

import java.util.function.IntConsumer;

/// Finds the strongly connected components of a graph, in reverse topological order. Uses Pearce's
/// variant of Tarjan's algorithm without recursion, and needs four bytes per node plus the
/// depth-first stack.
final class StronglyConnectedComponents {
  private static final int UNSEEN = 0;
  private static final int FINISHED = Integer.MAX_VALUE;

  /// A directed graph whose nodes are numbered from 0.
  interface Graph {
    /// Calls `visitor` with the target of each edge from `node`. Called once for each node.
    void forEachSuccessor(int node, IntConsumer visitor);
  }

  /// A callback for the components that are found.
  interface Listener {
    /// Reports an edge whose target is in a component that has already been reported.
    default void edgeToFinished(int from, int to) {}

    /// Reports the nodes of a completed component.
    void component(int[] members);
  }

  private final Graph graph;
  private final Listener listener;

  /// Tarjan's low-link of each node: the lowest depth-first number that the node is known to reach.
  private final int[] low;

  /// The nodes from which the depth-first search has returned, but whose component is not complete
  /// yet.
  private final IntStack open = new IntStack();

  // The depth-first stack: each node, its depth-first number, and the offset of its unvisited
  // successors in `unvisited`.
  private final IntStack path = new IntStack();
  private final IntStack numbers = new IntStack();
  private final IntStack begins = new IntStack();
  private final IntStack unvisited = new IntStack();
  private final IntConsumer pushSuccessor = unvisited::push;
  private int nextNumber = UNSEEN + 1;

  private StronglyConnectedComponents(int size, Graph graph, Listener listener) {
    this.graph = graph;
    this.listener = listener;
    this.low = new int[size];
  }

  /// Reports the components of `graph`, which has `size` nodes, to `listener`.
  static void find(int size, Graph graph, Listener listener) {
    var components = new StronglyConnectedComponents(size, graph, listener);
    for (int node = 0; node < size; node++) {
      if (components.low[node] == UNSEEN) {
        components.searchFrom(node);
      }
    }
  }

  private void searchFrom(int first) {
    enter(first);
    while (path.size() > 0) {
      int node = path.top();
      if (unvisited.size() == begins.top()) {
        leave(node);
      } else if (low[unvisited.top()] == UNSEEN) {
        enter(unvisited.top());
      } else {
        finishEdge(node, unvisited.pop());
      }
    }
  }

  private void enter(int node) {
    low[node] = nextNumber;
    path.push(node);
    numbers.push(nextNumber++);
    begins.push(unvisited.size());
    graph.forEachSuccessor(node, pushSuccessor);
  }

  private void finishEdge(int from, int to) {
    if (low[to] == FINISHED) {
      listener.edgeToFinished(from, to);
    } else {
      low[from] = Math.min(low[from], low[to]);
    }
  }

  private void leave(int node) {
    path.pop();
    begins.pop();
    int number = numbers.pop();
    open.push(node);
    if (low[node] == number) {
      complete(number);
    }
  }

  private void complete(int number) {
    int from = open.size();
    while (from > 0 && low[open.get(from - 1)] >= number) {
      from--;
    }
    int[] members = open.popFrom(from);
    for (int member : members) {
      low[member] = FINISHED;
    }
    listener.component(members);
  }
}
