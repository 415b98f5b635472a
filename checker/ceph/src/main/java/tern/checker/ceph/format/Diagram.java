package tern.checker.ceph.format;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.checker.binding.report.Mermaid;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.describe.Participant;
import tern.checker.ceph.describe.StepDescription;
import tern.checker.ceph.describe.TraceDescription;
import tern.harness.Happening;
import tern.harness.Paper;
import tern.harness.Paper.Ink;
import tern.harness.SequenceDiagram;
import tern.harness.SequenceDiagram.Flight;
import tern.harness.SequenceDiagram.Line;
import tern.harness.SequenceDiagram.Step;
import tern.harness.SequenceDiagram.Style;
import tern.harness.TraceText;

/// Turns a described trace of Ceph's protocol into a [SequenceDiagram], and adds its outcome.
public final class Diagram {
  private Diagram() {}

  /// Returns the text for a terminal: the legend, then the steps, then the outcome.
  public static String of(
      TraceDescription story, List<String> legend, TraceConclusion ending, Paper paper) {
    var out = new StringBuilder();
    legend.forEach(line -> out.append(paragraph(line, Ink.NORMAL, 2, paper)));
    out.append('\n').append(TraceText.of(sequence(story), paper));
    out.append(paragraph(ending.headline(), ending.bad() ? Ink.BAD : Ink.BOLD, 0, paper));
    ending.lines().forEach(line -> out.append(paragraph("  " + line, Ink.NORMAL, 4, paper)));
    for (var it : story.inFlight()) {
      var message = it.title() + " from " + it.from() + " to " + it.to() + it.sent();
      out.append(paragraph("  in flight: " + message, Ink.FAINT, 4, paper));
    }
    return out.toString();
  }

  private static String paragraph(String text, Ink ink, int hang, Paper paper) {
    var lines = Paper.wrap(text, paper.width(), hang);
    return lines.stream().map(line -> paper.dress(line, ink) + "\n").collect(joining());
  }

  /// Returns the text for Mermaid, which has the outcome only if that is a violation.
  public static String mermaid(TraceDescription story, TraceConclusion ending) {
    var outcome = new ArrayList<>(List.of(ending.headline()));
    outcome.addAll(ending.uncheckedSteps());
    return Mermaid.of(sequence(story), ending.bad() ? outcome : List.of());
  }

  private static SequenceDiagram sequence(TraceDescription story) {
    var nodes = story.nodes();
    var names = nodes.stream().map(Participant::toString).toList();
    var steps = story.scenes().stream().map(it -> step(it, nodes)).toList();
    var inFlight =
        story.inFlight().stream()
            .filter(it -> !it.from().isMonitor() && nodes.contains(it.to()))
            .map(it -> new Flight(it.sentIn(), nodes.indexOf(it.from()), nodes.indexOf(it.to())))
            .toList();
    return new SequenceDiagram(Style.NARRATED, names, _ -> false, steps, inFlight, story.end());
  }

  private static Step step(StepDescription it, List<Participant> nodes) {
    var arrival = it.arrival();
    var received =
        arrival == null
            ? null
            : new Happening.Received(
                nodes.indexOf(arrival.from()), arrival.title(), arrival.sentIn());
    var remarks = Stream.of(new Line(it.caption(), Ink.NORMAL), new Line(it.reason(), Ink.FAINT));
    return new Step(
        new Happening(it.title(), nodes.indexOf(it.actor()), received, it.changes(), it.sent()),
        arrival == null ? "" : arrival.name(),
        remarks.filter(line -> !line.text().isEmpty()).toList(),
        it.fate());
  }
}
