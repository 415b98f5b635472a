package tern.binding.report;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.engine.report.Happening;
import tern.engine.report.SequenceDiagram;
import tern.engine.report.SequenceDiagram.Status;
import tern.engine.report.SequenceDiagram.Step;
import tern.engine.report.TraceEnd;
import tern.engine.text.Plain;

/// Writes a [SequenceDiagram] in Mermaid's syntax, for Markdown. A message is drawn at the step
/// that receives it.
public final class Mermaid {
  /// Mermaid ends a text at `;`, reads `%%` as a comment or a directive, and reads the rest as
  /// HTML.
  private static final Pattern SPECIAL = Pattern.compile("[;#%<&]");

  private final SequenceDiagram diagram;
  private final List<String> lines = new ArrayList<>(List.of("sequenceDiagram"));

  private Mermaid(SequenceDiagram diagram) {
    this.diagram = diagram;
  }

  /// Returns the text of a diagram that ends with the sentences in `conclusion`.
  public static String of(SequenceDiagram diagram, List<String> conclusion) {
    var mermaid = new Mermaid(diagram);
    diagram.shown().forEach(mermaid::declare);
    for (int number = 1; number <= diagram.steps().size(); number++) {
      mermaid.step(number, diagram.steps().get(number - 1));
    }
    mermaid.end(conclusion);
    return String.join("\n    ", mermaid.lines) + "\n";
  }

  private void declare(int node) {
    var name = diagram.names().get(node);
    boolean needsAlias = diagram.isCompact() || !id(node).equals(name);
    lines.add("participant " + id(node) + (needsAlias ? " as " + escaped(name) : ""));
  }

  private void step(int number, Step step) {
    var it = step.happening();
    if (diagram.beginsCycle(number)) {
      lines.add("loop forever");
    }
    if (it.received() instanceof Happening.Received(int from, var message, _)) {
      var arrow =
          switch (it.fate()) {
            case DELIVERED -> step.status() == Status.DIED ? "%s-x%s: %s" : "%s->>%s: %s";
            case LOST -> "%s--x%s: %s (lost)";
            case DUPLICATED -> "%s-->%s: %s (duplicated)";
          };
      lines.add(arrow.formatted(id(from), id(it.node()), escaped(message)));
    }
    note(id(it.node()), Stream.concat(Stream.of(number + " " + it.event()), it.changes().stream()));
  }

  private void end(List<String> conclusion) {
    if (diagram.end() instanceof TraceEnd.Repeats(int cycle)) {
      int stem = diagram.steps().size() - cycle;
      narrate("∞ the state is the same as " + (stem == 0 ? "at the start" : "after step " + stem));
      lines.add("end");
    } else if (diagram.end() instanceof TraceEnd.Stays) {
      narrate("∞ from here on, nothing more happens");
    }
    conclusion.forEach(this::narrate);
    if (diagram.isCompact() && !conclusion.isEmpty()) {
      note(id(diagram.shown().getFirst()), conclusion.stream());
    }
  }

  /// Adds a note that spans all nodes, unless the diagram is compact.
  private void narrate(String sentence) {
    if (!diagram.isCompact()) {
      var outermost = Stream.of(diagram.shown().getFirst(), diagram.shown().getLast()).distinct();
      note(outermost.map(this::id).collect(joining(",")), Stream.of(sentence));
    }
  }

  private void note(String over, Stream<String> text) {
    lines.add("Note over " + over + ": " + text.map(Mermaid::escaped).collect(joining("<br/>")));
  }

  /// Returns a node's identifier, which is a single word.
  private String id(int node) {
    return diagram.isCompact() ? "n" + node : diagram.names().get(node).replaceAll("\\W", "_");
  }

  /// Replaces each special character with its numeric escape, such as `#59;`.
  private static String escaped(String text) {
    return SPECIAL.matcher(Plain.of(text)).replaceAll(it -> "#" + it.group().codePointAt(0) + ";");
  }
}
