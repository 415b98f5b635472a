package tern.engine.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import tern.engine.explore.Cursor;
import tern.engine.liveness.FairnessConditions.Label;

/// The subgraph induced by a set of states. Its nodes are numbered from 0 in the order of their
/// state numbers, and its edges are the steps between different nodes.
final class Subgraph {
  final FairnessConditions<?> fairness;

  // By node: its state, the conditions that it enables, and the index of its first edge.
  private final int[] states;
  private final int[][] enabled;
  private final int[] begins;

  // By edge: its target node and its label.
  private final IntStack targets = new IntStack();
  private final List<Label> labels = new ArrayList<>();

  private Subgraph(int[] members, FairnessConditions<?> fairness) {
    this.fairness = fairness;
    this.states = members.clone();
    this.enabled = new int[members.length][];
    this.begins = new int[members.length + 1];
    Arrays.sort(states);
  }

  /// Reads the steps of the states `members`.
  ///
  /// @param visitor called with each node, while the cursor is at its state
  static Subgraph of(
      int[] members, Cursor<?, ?> cursor, FairnessConditions<?> fairness, IntConsumer visitor) {
    var subgraph = new Subgraph(members, fairness);
    var conditions = new IntStack();
    for (int node = 0; node < members.length; node++) {
      int from = subgraph.states[node];
      cursor.go(from);
      cursor.forEachStep((event, fair, to) -> {
        if (to != from) {
          var label = fairness.label(event, fair);
          for (int condition : label.enables()) {
            conditions.push(condition);
          }
          subgraph.addEdge(to, label);
        }
      });
      subgraph.endNode(node, conditions.popDistinct());
      visitor.accept(node);
    }
    return subgraph;
  }

  private Subgraph induced(int[] nodes) {
    Arrays.sort(nodes);
    var part = new Subgraph(Arrays.stream(nodes).map(this::state).toArray(), fairness);
    for (int i = 0; i < nodes.length; i++) {
      for (int edge = begin(nodes[i]); edge < begin(nodes[i] + 1); edge++) {
        part.addEdge(states[target(edge)], label(edge));
      }
      part.endNode(i, enabled[nodes[i]]);
    }
    return part;
  }

  private void addEdge(int state, Label label) {
    int target = node(state);
    if (target >= 0) {
      targets.push(target);
      labels.add(label);
    }
  }

  private void endNode(int node, int[] conditions) {
    enabled[node] = conditions;
    begins[node + 1] = targets.size();
  }

  int size() {
    return states.length;
  }

  int edges() {
    return begins[size()];
  }

  /// Returns the states in ascending order. The caller must not change the array.
  int[] states() {
    return states;
  }

  int state(int node) {
    return states[node];
  }

  /// Returns the node of a state, or a negative number if the subgraph lacks the state.
  int node(int state) {
    return Arrays.binarySearch(states, state);
  }

  /// Returns the fairness conditions that are enabled at a node. Steps that leave the subgraph
  /// count too.
  int[] enabled(int node) {
    return enabled[node];
  }

  /// Returns the index of a node's first edge. Its edges end where those of the next node begin.
  int begin(int node) {
    return begins[node];
  }

  int target(int edge) {
    return targets.get(edge);
  }

  Label label(int edge) {
    return labels.get(edge);
  }

  /// Finds the strongly connected components among the given nodes, and passes each to `visitor`.
  /// Components of a single node are omitted.
  void partsOf(BitSet among, Consumer<Subgraph> visitor) {
    StronglyConnectedComponents.find(
        size(),
        (node, successors) -> {
          for (int edge = begins[node]; among.get(node) && edge < begins[node + 1]; edge++) {
            if (among.get(target(edge))) {
              successors.accept(target(edge));
            }
          }
        },
        members -> {
          if (members.length > 1) {
            visitor.accept(members.length == states.length ? this : induced(members));
          }
        });
  }
}
