package tern.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import tern.checker.engine.NodeSystem;
import tern.harness.Paper.Ink;

/// Renders a trace as text: a sequence diagram if the protocol has several nodes, otherwise a list
/// of steps.
final class TraceText {
  /// The left margin when there is only one node, and hence no lifelines.
  private static final String ALONE = " ".repeat(5);

  private final NodeSystem<?, ?, ?, ?> system;
  private final Paper paper;
  private final StringBuilder out = new StringBuilder();

  /// A line of text with its style.
  private record Line(String text, Ink ink) {}

  private TraceText(NodeSystem<?, ?, ?, ?> system, Paper paper) {
    this.system = system;
    this.paper = paper;
  }

  /// Renders a trace.
  ///
  /// @param beginning a description of the initial state, or an empty string
  /// @param repeated the number of steps at the end of the trace that repeat forever; 0 if the
  ///   trace stays in its last state forever, or negative if it simply ends
  static String of(
      NodeSystem<?, ?, ?, ?> system,
      String beginning,
      List<Happening> happenings,
      int repeated,
      Paper paper) {
    var text = new TraceText(system, paper);
    text.write(beginning, happenings, repeated);
    return text.out.toString();
  }

  private void write(String beginning, List<Happening> happenings, int repeated) {
    var names =
        IntStream.range(0, system.nodes().size()).mapToObj(system::name).map(Plain::of).toList();
    int label =
        happenings.stream()
            .mapToInt(it -> it.received() == null ? 0 : Plain.of(it.received().message()).length())
            .max()
            .orElse(0);
    var lanes = new Lanes(names, label, paper.width());
    for (var happening : happenings) {
      var received = happening.received();
      if (received != null) {
        lanes.sent(received.sentIn(), received.from(), happening.node());
      }
    }
    boolean alone = names.size() == 1;
    if (!alone) {
      print(lanes.names(), new Line("", Ink.NORMAL));
    }
    if (!beginning.isEmpty()) {
      var idle = alone ? ALONE : lanes.idle();
      Paper.wrap(beginning, paper.width() - idle.length(), 2)
          .forEach(line -> print(idle, new Line(line, Ink.NORMAL)));
    }
    for (int i = 0; i < happenings.size(); i++) {
      var happening = happenings.get(i);
      if (happenings.size() - i == repeated) {
        print(alone ? ALONE : lanes.idle(), new Line("∞ these steps repeat forever:", Ink.BOLD));
      }
      var row = alone ? "%3d  ".formatted(i + 1) : row(lanes, i + 1, happening);
      var idle = alone ? ALONE : lanes.idle();
      var lines = lines(happening, paper.width() - idle.length());
      print(row, lines.getFirst());
      for (int k = 1; k < lines.size(); k++) {
        print(alone || k < lines.size() - 1 ? idle : lanes.departures(i + 1), lines.get(k));
      }
    }
    if (repeated == 0) {
      print(
          alone ? ALONE : lanes.idle(),
          new Line("∞ no fair step is enabled, so the trace can end here.", Ink.BOLD));
    }
  }

  private static String row(Lanes lanes, int number, Happening happening) {
    var received = happening.received();
    return received == null
        ? lanes.row(number, happening.node(), happening.node(), "", Lanes.Line.SOLID)
        : lanes.row(
            number,
            happening.node(),
            received.from(),
            Plain.of(received.message()),
            Lanes.Line.SOLID);
  }

  private List<Line> lines(Happening happening, int width) {
    var lines = new ArrayList<Line>();
    add(lines, happening.event(), Ink.BOLD, width);
    var received = happening.received();
    if (received != null) {
      add(
          lines,
          "◀ %s from %s, sent in step %d"
              .formatted(received.message(), system.name(received.from()), received.sentIn()),
          Ink.MESSAGE,
          width);
    }
    happening.changes().forEach(change -> add(lines, "• " + change, Ink.NORMAL, width));
    happening.sent().forEach(sent -> add(lines, "▶ " + sent, Ink.MESSAGE, width));
    return lines;
  }

  private static void add(List<Line> lines, String text, Ink ink, int width) {
    Paper.wrap(text, width, 2).forEach(line -> lines.add(new Line(line, ink)));
  }

  private void print(String lanes, Line line) {
    var row = line.text().isEmpty() ? lanes.stripTrailing() : lanes;
    out.append(row).append(paper.dress(line.text(), line.ink())).append('\n');
  }
}
