package tern.checker.ceph.format;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.describe.MigrationSide;
import tern.harness.Plain;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;

/// Writes the state graph of a small model for Graphviz: a box for each state, listing its
/// migrations, and an arrow for each transition.
///
/// States are numbered in breadth-first order. The initial state has a bold frame, and a state that
/// violates an invariant is red. An arrow is dashed if its action is not weakly fair.
public final class Dot {
  private final Model model;

  private final Map<Cluster, Integer> numbers = new LinkedHashMap<>();
  private final StringBuilder nodes = new StringBuilder();
  private final StringBuilder edges = new StringBuilder();

  private Dot(Model model) {
    this.model = model;
  }

  /// Returns the graph of `model`, or empty if it has more than `most` states.
  public static Optional<String> of(String name, Model model, int most) {
    var dot = new Dot(model);
    return dot.draw(most)
        ? Optional.of(
            "digraph \"%s\" {\n  node [shape=box];\n%s%s}\n"
                .formatted(quoted(name), dot.nodes, dot.edges))
        : Optional.empty();
  }

  /// Explores the model's states and draws each state and transition. Returns false if there are
  /// too many states to draw.
  private boolean draw(int most) {
    List<Cluster> found = new ArrayList<>(List.of(Cluster.initial(model)));
    numbers.put(found.getFirst(), 0);
    for (int from = 0; from < found.size(); from++) {
      node(from, found.get(from));
      for (Cluster.Step step : found.get(from).steps(model)) {
        int to = numbers.computeIfAbsent(step.next(), _ -> found.size());
        if (to == found.size()) {
          found.add(step.next());
        }
        edge(from, to, step.event(), found.get(from).isOwed(step.event()));
      }
      if (found.size() > most) {
        return false;
      }
    }
    return true;
  }

  private void node(int number, Cluster cluster) {
    List<String> lines = new ArrayList<>(List.of(Integer.toString(number)));
    cluster.mds().valuesIterator().forEach(mds -> lines.addAll(migrations(mds)));
    cluster
        .clients()
        .filterValues(k -> k.assertion() != null)
        .forEach((c, k) -> lines.add("%s aborted on %s".formatted(c, k.assertion())));
    String wrong =
        Invariants.violated(model, cluster).isEmpty() ? "" : ", color=red, fontcolor=red";
    String initial = number == 0 ? ", style=bold" : "";
    nodes.append(
        "  %s [label=\"%s\"%s%s];\n"
            .formatted(
                number,
                lines.stream().map(Dot::quoted).collect(Collectors.joining("\\n")),
                initial,
                wrong));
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

  private void edge(int from, int to, Event event, boolean owed) {

    String style = owed ? "" : ", style=dashed";
    edges.append(
        "  %s -> %s [label=\"%s\"%s];\n"
            .formatted(from, to, quoted(Actions.call(event).toString()), style));
  }

  /// Escapes text for a quoted Graphviz string, in which `&...;` would be a character entity.
  private static String quoted(String text) {
    return Plain.of(text).replace("\\", "\\\\").replace("\"", "\\\"").replace("&", "&amp;");
  }
}
