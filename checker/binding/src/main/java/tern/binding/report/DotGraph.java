package tern.binding.report;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tern.engine.text.Plain;

/// Writes a state graph for Graphviz: a box for each state, and an arrow for each transition.
public final class DotGraph {
  /// A way to mark a box or an arrow.
  public enum Mark {
    BOLD("style=bold"),
    DASHED("style=dashed"),
    RED("color=red"),
    RED_TEXT("fontcolor=red");

    private final String attribute;

    Mark(String attribute) {
      this.attribute = attribute;
    }
  }

  private final StringBuilder body = new StringBuilder();

  public void box(int state, List<String> lines, List<Mark> marks) {
    add(Integer.toString(state), lines, marks);
  }

  public void arrow(int from, int to, String label, List<Mark> marks) {
    add(from + " -> " + to, List.of(label), marks);
  }

  private void add(String element, List<String> lines, List<Mark> marks) {
    var label = lines.stream().map(DotGraph::escaped).collect(joining("\\n"));
    var attributes = marks.stream().map(it -> ", " + it.attribute).collect(joining());
    body.append("  %s [label=\"%s\"%s];\n".formatted(element, label, attributes));
  }

  /// Returns the graph in the DOT language.
  public String text(String name) {
    return "digraph \"%s\" {\n  node [shape=box];\n%s}\n".formatted(escaped(name), body);
  }

  /// Escapes text for a quoted Graphviz string, in which `&...;` would be a character entity.
  private static String escaped(String text) {
    return Plain.of(text).replace("\\", "\\\\").replace("\"", "\\\"").replace("&", "&amp;");
  }
}
