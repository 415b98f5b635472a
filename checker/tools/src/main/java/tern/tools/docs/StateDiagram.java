package tern.tools.docs;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.util.Collection;
import java.util.TreeMap;
import tern.ceph.model.phases.Edge;
import tern.ceph.model.phases.PhaseMachine;
import tern.ceph.model.phases.Role;

/// Generates a Mermaid state diagram for one role of a rank, such as exporter or importer. The
/// diagram shows the role's phases, and the phase transitions that occur in the models.
final class StateDiagram {
  private StateDiagram() {}

  /// Returns the state diagram of `role` as a Markdown code block. The phase transitions in `edges`
  /// become its arrows; those of other roles are ignored.
  static String of(Role role, Collection<Edge> edges) {
    // An arrow is an edge without its action. Arrows sort in the order of the phases.
    var arrows =
        edges.stream()
            .filter(edge -> edge.role() == role)
            .sorted()
            .collect(
                groupingBy(
                    edge -> new Edge(role, edge.from(), edge.to(), ""),
                    TreeMap::new,
                    mapping(Edge::action, joining("<br/>"))));
    var text = new StringBuilder("```mermaid\nstateDiagram-v2\n");
    arrows.forEach((arrow, actions) ->
        text.append(
            "    %s --> %s: %s\n".formatted(name(arrow.from()), name(arrow.to()), actions)));
    return text.append("```\n").toString();
  }

  private static String name(String phase) {
    return phase.equals(PhaseMachine.NONE) ? "[*]" : phase;
  }
}
