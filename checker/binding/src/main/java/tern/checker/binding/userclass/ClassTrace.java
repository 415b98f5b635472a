package tern.checker.binding.userclass;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.checker.binding.TraceView;
import tern.checker.engine.Path;
import tern.harness.Happening;
import tern.harness.Lanes;
import tern.harness.Paper;
import tern.harness.Plain;
import tern.harness.Walk;
import tern.harness.page.PageTrace;
import tools.jackson.databind.node.ObjectNode;

/// A trace of the protocol in a user's class, with the text that explains how the trace ends.
///
/// @param repeated the length of the cycle at the end of an infinite trace; 0 if the trace stays in
///   its last state forever, and negative if the trace is finite
/// @param conclusion the lines printed under the trace's sequence diagram
record ClassTrace(
    ClassBinding binding,
    Path<Object, Object> path,
    int repeated,
    boolean violates,
    List<String> conclusion)
    implements TraceView {
  /// The characters that Mermaid reads as syntax or as HTML.
  private static final Pattern SPECIAL = Pattern.compile("[;#%<&]");

  private Walk<Object, Object, Object, Object> walk() {
    return Walk.along(binding.system(), path).upToException(String.join("\n", conclusion));
  }

  /// Returns the names of the nodes that a diagram shows, by their indices.
  private SortedMap<Integer, String> nodes(List<Happening> happenings) {
    var system = binding.system();
    var nodes = new TreeMap<Integer, String>();
    Lanes.shown(system.nodes().size(), system::isHiddenInDiagrams, happenings)
        .forEach(node -> nodes.put(node, system.name(node)));
    return nodes;
  }

  @Override
  public int length() {
    return path.length();
  }

  @Override
  public List<ObjectNode> steps() {
    return path.steps().stream().map(step -> ClassSteps.json(step.event())).toList();
  }

  @Override
  public String diagram(Paper paper) {
    return walk().diagram(repeated, paper)
        + conclusion.stream().map(line -> line + "\n").collect(joining());
  }

  @Override
  public String mermaid() {
    var lines = new ArrayList<>(List.of("sequenceDiagram"));
    var happenings = walk().happenings();
    var nodes = nodes(happenings);
    nodes.forEach(
        (node, name) -> lines.add("participant n%s as %s".formatted(node, escaped(List.of(name)))));
    int number = 0;
    for (var step : happenings) {
      if (length() - number++ == repeated) {
        lines.add("loop forever");
      }
      if (step.received() instanceof Happening.Received(int from, var message, _)) {
        var arrow =
            switch (step.fate()) {
              case DELIVERED -> "n%s->>n%s: %s";
              case LOST -> "n%s--xn%s: %s (lost)";
              case DUPLICATED -> "n%s-->n%s: %s (duplicated)";
            };
        lines.add(arrow.formatted(from, step.node(), escaped(List.of(message))));
      }
      var note = Stream.concat(Stream.of(number + " " + step.event()), step.changes().stream());
      lines.add("Note over n%s: %s".formatted(step.node(), escaped(note.toList())));
    }
    if (repeated > 0) {
      lines.add("end");
    }
    if (!conclusion.isEmpty()) {
      lines.add("Note over n" + nodes.firstKey() + ": " + escaped(conclusion));
    }
    return String.join("\n    ", lines) + "\n";
  }

  private static String escaped(List<String> lines) {
    return lines.stream()
        .map(line ->
            SPECIAL.matcher(Plain.of(line)).replaceAll(it -> "#" + it.group().codePointAt(0) + ";"))
        .collect(joining("<br/>"));
  }

  @Override
  public String ndjson() {
    return new ClassTraceFile(binding).ndjson(path, repeated);
  }

  @Override
  public String itf() {
    return new ClassTraceFile(binding).itf(path, repeated);
  }

  @Override
  public ObjectNode page() {
    return TraceView.pageData(
        binding.heading(),
        PageTrace.json(
            binding.system(),
            binding.properties(),
            binding.name(),
            binding.settings(),
            path,
            repeated,
            conclusion.stream().filter(it -> !it.startsWith("Again: .replay(")).toList()));
  }
}
