package tern.ceph.trace.format;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.binding.Detail;
import tern.binding.report.Mermaid;
import tern.binding.report.TraceConclusion;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.StepDescription;
import tern.ceph.trace.describe.TraceDescription;
import tern.engine.report.Happening;
import tern.engine.report.Paper;
import tern.engine.report.Paper.Ink;
import tern.engine.report.SequenceDiagram;
import tern.engine.report.SequenceDiagram.Flight;
import tern.engine.report.SequenceDiagram.Line;
import tern.engine.report.SequenceDiagram.Step;
import tern.engine.report.SequenceDiagram.Style;
import tern.engine.report.TraceText;

/// Turns a described trace of Ceph's protocol into a [SequenceDiagram], and adds its outcome.
public final class Diagram {
  private Diagram() {}

  /// Returns the text for a terminal: the legend, then the steps, then the outcome.
  public static String of(
      TraceDescription description, List<String> legend, TraceConclusion conclusion, Paper paper) {
    var out =
        new StringBuilder(text(legend, sequence(description, Style.NARRATED), conclusion, paper));
    for (var it : description.inFlight()) {
      var message = it.title() + " from " + it.from() + " to " + it.to() + it.sent();
      out.append(paragraph("  in flight: " + message, Ink.FAINT, 4, paper));
    }
    return out.toString();
  }

  /// Returns the text in a chosen detail. A brief one omits the reason for each step, the details
  /// of the outcome, and the list of messages in flight.
  public static String of(
      TraceDescription description,
      List<String> legend,
      TraceConclusion conclusion,
      Paper paper,
      Detail detail) {
    return detail == Detail.FULL
        ? of(description, legend, conclusion, paper)
        : text(legend, sequence(description, Style.DENSE), conclusion.brief(), paper);
  }

  private static String text(
      List<String> legend, SequenceDiagram steps, TraceConclusion conclusion, Paper paper) {
    var out = new StringBuilder();
    legend.forEach(line -> out.append(paragraph(line, Ink.NORMAL, 2, paper)));
    out.append('\n').append(TraceText.of(steps, paper));
    for (var verdict : conclusion.headline().split(" (?=✗ )", -1)) {
      out.append(paragraph(verdict, conclusion.bad() ? Ink.BAD : Ink.BOLD, 0, paper));
    }
    conclusion.lines().forEach(line -> out.append(paragraph("  " + line, Ink.NORMAL, 4, paper)));
    return out.toString();
  }

  private static String paragraph(String text, Ink ink, int hang, Paper paper) {
    var lines = Paper.wrap(text, paper.width(), hang);
    return lines.stream().map(line -> paper.dress(line, ink) + "\n").collect(joining());
  }

  /// Returns the text for Mermaid, which has the outcome only if that is a violation.
  public static String mermaid(TraceDescription description, TraceConclusion conclusion) {
    var outcome = new ArrayList<>(List.of(conclusion.headline()));
    outcome.addAll(conclusion.uncheckedSteps());
    return Mermaid.of(
        sequence(description, Style.NARRATED), conclusion.bad() ? outcome : List.of());
  }

  private static SequenceDiagram sequence(TraceDescription description, Style style) {
    var nodes = description.nodes();
    var names = nodes.stream().map(Participant::toString).toList();
    var steps = description.steps().stream().map(it -> step(it, nodes, style)).toList();
    var inFlight =
        description.inFlight().stream()
            .filter(it -> !it.from().isMonitor() && nodes.contains(it.to()))
            .map(it -> new Flight(it.sentIn(), nodes.indexOf(it.from()), nodes.indexOf(it.to())))
            .toList();
    return new SequenceDiagram(style, names, _ -> false, steps, inFlight, description.end());
  }

  private static Step step(StepDescription it, List<Participant> nodes, Style style) {
    var arrival = it.arrival();
    var received =
        arrival == null
            ? null
            : new Happening.Received(
                nodes.indexOf(arrival.from()), arrival.title(), arrival.sentIn());
    var remarks = Stream.of(new Line(it.caption(), Ink.NORMAL), new Line(it.reason(), Ink.FAINT));
    boolean dense = style == Style.DENSE;
    var title = dense && !it.caption().isEmpty() ? it.title() + ": " + it.caption() : it.title();
    return new Step(
        new Happening(title, nodes.indexOf(it.actor()), received, it.changes(), it.sent()),
        arrival == null ? "" : arrival.name(),
        dense ? List.of() : remarks.filter(line -> !line.text().isEmpty()).toList(),
        it.fate());
  }
}
