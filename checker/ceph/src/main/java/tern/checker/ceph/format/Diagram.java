package tern.checker.ceph.format;

import java.util.ArrayList;
import java.util.List;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.describe.InFlight;
import tern.checker.ceph.describe.Participant;
import tern.checker.ceph.describe.StepDescription;
import tern.checker.ceph.describe.TraceDescription;
import tern.harness.Lanes;
import tern.harness.Paper;
import tern.harness.Paper.Ink;

/// Prints a described trace ([TraceDescription]) as a sequence diagram for a terminal: the legend,
/// then the steps, then the outcome. Each node has a vertical line on the left, and each step is
/// explained on the right.
public final class Diagram {

  /// A line of text with its style.
  private record Line(String text, Ink ink) {}

  private final Paper paper;
  private final StringBuilder out = new StringBuilder();

  private Diagram(Paper paper) {
    this.paper = paper;
  }

  /// Returns the text of the diagram.
  public static String of(
      TraceDescription story, List<String> legend, TraceConclusion ending, Paper paper) {
    Diagram diagram = new Diagram(paper);
    legend.forEach(line -> diagram.paragraph(line, Ink.NORMAL, 2));
    diagram.out.append('\n');
    diagram.steps(story);
    diagram.end(story, ending);
    return diagram.out.toString();
  }

  private void steps(TraceDescription story) {
    Lanes lanes = lanes(story);
    print(lanes.names(), new Line("", Ink.NORMAL));
    print(lanes.idle(), new Line("", Ink.NORMAL));
    for (StepDescription scene : story.scenes()) {
      forEver(story, scene.number() - 1, lanes);
      List<Line> lines = text(scene, paper.width() - lanes.width());
      print(row(lanes, story, scene), lines.getFirst());
      for (int i = 1; i < lines.size(); i++) {
        print(i < lines.size() - 1 ? lanes.idle() : lanes.departures(scene.number()), lines.get(i));
      }
      print(lanes.idle(), new Line("", Ink.NORMAL));
    }
    forEver(story, story.scenes().size(), lanes);
  }

  private Lanes lanes(TraceDescription story) {
    int label =
        story.scenes().stream()
            .map(StepDescription::arrival)
            .mapToInt(arrival -> arrival == null ? 0 : arrival.name().length())
            .max()
            .orElse(0);
    List<Participant> nodes = story.nodes();
    Lanes lanes =
        new Lanes(nodes.stream().map(Participant::toString).toList(), label, paper.width());
    for (StepDescription scene : story.scenes()) {
      InFlight arrival = scene.arrival();
      if (arrival != null) {
        lanes.sent(arrival.sentIn(), nodes.indexOf(arrival.from()), nodes.indexOf(scene.actor()));
      }
    }
    story.inFlight().stream()
        .filter(it -> !it.from().isMonitor() && nodes.contains(it.to()))
        .forEach(it -> lanes.sent(it.sentIn(), nodes.indexOf(it.from()), nodes.indexOf(it.to())));
    return lanes;
  }

  private static String row(Lanes lanes, TraceDescription story, StepDescription scene) {
    InFlight arrival = scene.arrival();
    return lanes.row(
        scene.number(),
        story.nodes().indexOf(scene.actor()),
        story.nodes().indexOf(arrival == null ? scene.actor() : arrival.from()),
        arrival == null ? "" : arrival.name(),
        switch (scene.fate()) {
          case LIVES -> Lanes.Line.SOLID;
          case STOPPED -> Lanes.Line.DOTTED;
          case HALTED, DIED -> Lanes.Line.NONE;
        });
  }

  private void forEver(TraceDescription story, int scene, Lanes lanes) {
    if (story.forEver().isPresent() && story.forEver().getAsInt() == scene) {
      boolean over = scene == story.scenes().size();
      String what = over ? "nothing more happens." : "these steps repeat forever:";
      print(lanes.idle(), new Line("∞ from here on, " + what, Ink.BOLD));
      print(lanes.idle(), new Line("", Ink.NORMAL));
    }
  }

  private static List<Line> text(StepDescription scene, int width) {
    List<Line> lines = new ArrayList<>();
    add(lines, scene.title(), Ink.BOLD, width, 2);
    if (!scene.caption().isEmpty()) {
      add(lines, scene.caption(), Ink.NORMAL, width, 0);
    }
    if (!scene.reason().isEmpty()) {
      add(lines, scene.reason(), Ink.FAINT, width, 0);
    }
    InFlight arrival = scene.arrival();
    if (arrival != null) {
      add(
          lines,
          "◀ " + arrival.title() + " from " + arrival.from() + arrival.sent(),
          Ink.MESSAGE,
          width,
          2);
    }
    for (String change : scene.changes()) {
      boolean bad = change.startsWith("✗");
      add(lines, bad ? change : "• " + change, bad ? Ink.BAD : Ink.NORMAL, width, 2);
    }
    for (String sent : scene.sent()) {
      add(lines, "▶ " + sent, Ink.MESSAGE, width, 2);
    }
    return lines;
  }

  private static void add(List<Line> lines, String text, Ink ink, int width, int hang) {
    Paper.wrap(text, width, hang).forEach(line -> lines.add(new Line(line, ink)));
  }

  private void end(TraceDescription story, TraceConclusion ending) {
    paragraph(ending.headline(), ending.bad() ? Ink.BAD : Ink.BOLD, 0);
    ending.lines().forEach(line -> paragraph("  " + line, Ink.NORMAL, 4));
    for (InFlight it : story.inFlight()) {
      String message = it.title() + " from " + it.from() + " to " + it.to() + it.sent();
      paragraph("  in flight: " + message, Ink.FAINT, 4);
    }
  }

  private void paragraph(String text, Ink ink, int hang) {
    for (String line : Paper.wrap(text, paper.width(), hang)) {
      out.append(paper.dress(line, ink)).append('\n');
    }
  }

  private void print(String lanes, Line line) {
    String row = line.text().isEmpty() ? lanes.stripTrailing() : lanes;
    out.append(row).append(paper.dress(line.text(), line.ink())).append('\n');
  }
}
