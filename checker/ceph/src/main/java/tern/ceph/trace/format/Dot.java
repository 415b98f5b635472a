package tern.ceph.trace.format;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tern.binding.report.DotGraph;
import tern.binding.report.DotGraph.Mark;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.MigrationSide;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Mds;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;

/// Writes the state graph of a small model for Graphviz: a box for each state, listing its
/// migrations, and an arrow for each transition.
///
/// States are numbered in breadth-first order. The initial state has a bold frame, and a state that
/// violates an invariant is red. An arrow is dashed if its action is not weakly fair.
public final class Dot {
  private Dot() {}

  /// Returns the graph of `model`, or empty if it has more than `most` states.
  ///
  /// @param own a user's invariants
  public static Optional<String> of(String name, Model model, List<Property> own, int most) {
    var states = new ArrayList<>(List.of(Cluster.initial(model)));
    var numbers = new HashMap<>(Map.of(states.getFirst(), 0));
    for (int from = 0; from < states.size(); from++) {
      for (var step : states.get(from).steps(model)) {
        if (numbers.putIfAbsent(step.next(), states.size()) == null) {
          states.add(step.next());
        }
      }
      if (states.size() > most) {
        return Optional.empty();
      }
    }
    var graph = new DotGraph();
    for (int number = 0; number < states.size(); number++) {
      var state = states.get(number);
      box(graph, number, state, !KernelViolation.in(model, own, state, state).isEmpty());
    }
    for (int from = 0; from < states.size(); from++) {
      for (var step : states.get(from).steps(model)) {
        List<Mark> marks = states.get(from).isOwed(step.event()) ? List.of() : List.of(Mark.DASHED);
        int to = requireNonNull(numbers.get(step.next()));
        graph.arrow(from, to, Actions.call(step.event()).toString(), marks);
      }
    }
    return Optional.of(graph.text(name));
  }

  private static void box(DotGraph graph, int number, Cluster cluster, boolean violates) {
    var lines = new ArrayList<>(List.of(Integer.toString(number)));
    cluster.mds().valuesIterator().forEach(mds -> lines.addAll(migrations(mds)));
    cluster
        .clients()
        .filterValues(k -> k.assertion() != null)
        .forEach((c, k) -> lines.add("%s aborted on %s".formatted(c, k.assertion())));
    var marks = new ArrayList<Mark>(number == 0 ? List.of(Mark.BOLD) : List.of());
    if (violates) {
      marks.addAll(List.of(Mark.RED, Mark.RED_TEXT));
    }
    graph.box(number, lines, marks);
  }

  private static List<String> migrations(Mds mds) {
    List<String> lines = new ArrayList<>();
    for (var side : MigrationSide.values()) {
      for (var it : side.all(mds)) {
        lines.add(
            "r%s %ss %s %s: %s".formatted(mds.rank(), side, it.dir(), side.peer(it), it.phase()));
      }
    }
    if (mds.halted()) {
      lines.add("r%s has halted".formatted(mds.rank()));
    }
    if (mds.assertion() != null) {
      lines.add("r%s aborted on %s".formatted(mds.rank(), mds.assertion()));
    }
    return lines;
  }
}
