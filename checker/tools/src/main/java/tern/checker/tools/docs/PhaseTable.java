package tern.checker.tools.docs;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.SortedSet;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.model.SpecActions;
import tern.checker.ceph.phases.Edge;
import tern.checker.ceph.phases.PhaseMachine;
import tern.checker.ceph.phases.Role;

/// Generates the manual's table that maps each action to its TLA+ module, kernel method and Ceph
/// function. Actions are grouped by the phase that they lead to; actions that change no phase come
/// last.
record PhaseTable(Map<String, SpecActions.Action> spec, Map<String, KernelMethods.Method> kernel) {
  private static final String OTHERS = "no change of phase";

  /// Returns a Markdown table that gives the TLA+ module, the kernel method and the Ceph function
  /// of each action. Each action is listed under the phases that it leads to, according to the
  /// phase transitions in `edges`.
  static String of(Path home, SortedSet<Edge> edges) {
    var sources = new PhaseTable(SpecActions.read(home.resolve("spec")), KernelMethods.read(home));
    var table = new MarkdownTable("leads to", "TLA+ action", "kernel method", "Ceph function");
    var left = new LinkedHashSet<>(Actions.all().stream().map(Actions.Action::name).toList());
    actionsByPhase(edges)
        .forEach((phase, actions) -> {
          sources.addRows(table, phase, actions);
          left.removeAll(actions);
        });
    sources.addRows(table, OTHERS, left);
    return table.toString();
  }

  /// Returns a map from the title of each phase to the actions that lead to that phase. The end of
  /// an export, an import or a recovery counts as the last phase of that operation.
  private static SequencedMap<String, SequencedSet<String>> actionsByPhase(SortedSet<Edge> edges) {
    var all = new LinkedHashMap<String, SequencedSet<String>>();
    for (var role : Role.values()) {
      var phases = new ArrayList<>(role.phases());
      phases.add(phases.removeFirst());
      for (var phase : phases) {
        var title =
            phase.equals(PhaseMachine.NONE) ? "end of the " + noun(role) : noun(role) + " " + phase;
        edges.stream()
            .filter(edge -> edge.role() == role && edge.to().equals(phase))
            .forEach(
                edge -> all.computeIfAbsent(title, _ -> new LinkedHashSet<>()).add(edge.action()));
      }
    }
    return all;
  }

  private static String noun(Role role) {
    return switch (role) {
      case EXPORTER -> "export";
      case IMPORTER -> "import";
      case RECOVERER -> "recovery";
    };
  }

  private void addRows(MarkdownTable table, String phase, SequencedSet<String> actions) {
    var title = phase;
    for (var action : actions) {
      table.add(title, specCell(action), javaCell(action), ceph(action));
      title = "";
    }
  }

  private String specCell(String action) {
    return "[`%s`](spec/%s.tla)".formatted(action, specAction(action).module());
  }

  private String javaCell(String action) {
    var method = kernel.get(action);
    if (method == null) {
      throw new IllegalStateException("found no kernel method that handles the action " + action);
    }
    return "[`%s.%s`](%s)".formatted(method.type(), method.name(), method.file());
  }

  private String ceph(String action) {
    return specAction(action).ceph().stream().map("`%s`"::formatted).collect(joining(", "));
  }

  private SpecActions.Action specAction(String action) {
    var found = spec.get(action);
    if (found == null) {
      throw new IllegalStateException("the spec has no comment header for the action " + action);
    }
    return found;
  }
}
