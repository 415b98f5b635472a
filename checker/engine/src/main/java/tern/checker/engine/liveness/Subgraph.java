package tern.checker.engine.liveness;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import tern.checker.engine.Cursor;

/// The subgraph induced by a set of states. Its nodes are numbered from 0 in the order of their
/// state numbers, and its edges are the steps between them.
final class Subgraph {
  private final int[] states;
  private final long[] offered;
  private final int[] begins;
  private final int[] targets;
  private final int[] events;
  private final FairSources sources;

  private Subgraph(
      int[] states,
      long[] offered,
      int[] begins,
      int[] targets,
      int[] events,
      FairSources sources) {
    this.states = states;
    this.offered = offered;
    this.begins = begins;
    this.targets = targets;
    this.events = events;
    this.sources = sources;
  }

  static Subgraph of(int[] members, Cursor<?, ?> cursor, FairSources sources) {
    int[] states = members.clone();
    Arrays.sort(states);
    var offered = new long[states.length];
    var begins = new int[states.length + 1];
    var targets = new IntStack();
    var events = new IntStack();
    for (int node = 0; node < states.length; node++) {
      int from = node;
      cursor.go(states[node]);
      cursor.forEachStep((event, owed, to) -> {
        if (to != states[from]) {
          offered[from] |= owed ? sources.bit(event) : 0;
          int target = Arrays.binarySearch(states, to);
          if (target >= 0) {
            targets.push(target);
            events.push(event);
          }
        }
      });
      begins[node + 1] = targets.size();
    }
    return new Subgraph(states, offered, begins, targets.toArray(), events.toArray(), sources);
  }

  /// Returns a map from each task to the nodes (states) of this subgraph in which the task is in
  /// progress.
  <S> Map<Task, BitSet> tasks(Cursor<S, ?> cursor, Function<S, List<Task>> tasks) {
    var nodes = new LinkedHashMap<Task, BitSet>();
    for (int node = 0; node < states.length; node++) {
      cursor.go(states[node]);
      for (var task : tasks.apply(cursor.state())) {
        nodes.computeIfAbsent(task, unused -> new BitSet()).set(node);
      }
    }
    return nodes;
  }

  int size() {
    return states.length;
  }

  int state(int node) {
    return states[node];
  }

  /// Returns a bit set of the fairness conditions that have an enabled step at a node. Steps that
  /// leave the subgraph count too.
  long offered(int node) {
    return offered[node];
  }

  /// Returns the index of a node's first edge. Its edges end where those of the next node begin.
  int begin(int node) {
    return begins[node];
  }

  int target(int edge) {
    return targets[edge];
  }

  int event(int edge) {
    return events[edge];
  }

  /// Returns the bit of the fairness condition that an edge belongs to, or 0 if the edge is not a
  /// fair step.
  long source(int edge) {
    return sources.bit(events[edge]);
  }

  /// Finds the strongly connected components among the given nodes, and passes each to `visitor`.
  /// Components of a single node are omitted.
  void partsOf(BitSet among, Consumer<Part> visitor) {
    Components.find(
        new Components.Graph() {
          @Override
          public int size() {
            return states.length;
          }

          @Override
          public void forEachSuccessor(int node, IntConsumer successors) {
            for (int edge = begins[node]; among.get(node) && edge < begins[node + 1]; edge++) {
              if (among.get(targets[edge])) {
                successors.accept(targets[edge]);
              }
            }
          }
        },
        members -> {
          if (members.length > 1) {
            visitor.accept(new Part(members));
          }
        });
  }

  /// A strongly connected set of the subgraph's nodes.
  final class Part {
    private final BitSet nodes = new BitSet();

    private Part(int[] members) {
      for (int member : members) {
        nodes.set(member);
      }
    }

    /// Returns the node with the lowest state number.
    int first() {
      return nodes.nextSetBit(0);
    }

    boolean contains(int node) {
      return nodes.get(node);
    }

    /// Whether a weakly fair behaviour can stay in this set of nodes forever. This requires that
    /// every fairness condition is either disabled at one of the nodes, or has an edge within the
    /// set.
    boolean isFair() {
      long always = -1;
      long taken = 0;
      for (int node = first(); node >= 0; node = nodes.nextSetBit(node + 1)) {
        always &= offered[node];
        for (int edge = begins[node]; edge < begins[node + 1]; edge++) {
          taken |= contains(targets[edge]) ? source(edge) : 0;
        }
      }
      return (always & ~taken) == 0;
    }
  }
}
