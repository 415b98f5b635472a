package tern.checker.tools.docs;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import tern.checker.ceph.phases.Edge;
import tern.checker.ceph.phases.PhaseMachine;
import tern.checker.ceph.phases.Role;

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

  /// Returns one diagram of the exporter and the importer, as a Markdown code block. It has no
  /// actions, and only those transitions in `edges` that lead from a phase to the next.
  static String overview(Collection<Edge> edges) {
    var text = new StringBuilder("```mermaid\nstateDiagram-v2\n  direction LR\n");
    for (var role : List.of(Role.EXPORTER, Role.IMPORTER)) {
      text.append("  state %s {\n    direction LR\n".formatted(role));
      var phases = role.phases();
      phases.stream()
          .filter(phase -> !id(role, phase).equals(phase))
          .forEach(phase -> text.append("    %s: %s\n".formatted(id(role, phase), phase)));
      edges.stream()
          .filter(edge -> edge.role() == role && !edge.from().equals(PhaseMachine.NONE))
          .filter(edge -> phases.indexOf(edge.to()) == phases.indexOf(edge.from()) + 1)
          .sorted()
          .map(edge -> "    %s --> %s\n".formatted(id(role, edge.from()), id(role, edge.to())))
          .distinct()
          .forEach(text::append);
      text.append("  }\n");
    }
    return text.append("```\n").toString();
  }

  /// Renames an importer's phase that the exporter also has, because Mermaid would merge the two.
  private static String id(Role role, String phase) {
    boolean shared = !phase.equals(PhaseMachine.NONE) && Role.EXPORTER.phases().contains(phase);
    return role == Role.IMPORTER && shared ? role + "_" + phase : phase;
  }

  private static String name(String phase) {
    return phase.equals(PhaseMachine.NONE) ? "[*]" : phase;
  }
}
