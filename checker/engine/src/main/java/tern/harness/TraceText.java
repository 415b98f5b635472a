package tern.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import tern.harness.Paper.Ink;

/// Renders a trace as text: a sequence diagram if the protocol has several nodes, otherwise a list
/// of steps.
final class TraceText {
  /// The left margin when there is only one node, and hence no lifelines.
  private static final String ALONE = " ".repeat(5);

  /// The least width of the text beside the lifelines, even if that makes the diagram too wide.
  private static final int LEAST_TEXT = 30;

  private final List<String> names;
  private final List<Happening> happenings;
  private final Paper paper;

  /// The nodes that have a lifeline, from left to right.
  private final List<Integer> shown;

  private final StringBuilder out = new StringBuilder();

  /// A line of text with its style.
  private record Line(String text, Ink ink) {}

  /// Lays out a trace. A node that takes no part in it is omitted if it is `hidden`, or if the
  /// paper is too narrow for all nodes.
  TraceText(List<String> names, IntPredicate hidden, List<Happening> happenings, Paper paper) {
    this.names = names;
    this.happenings = happenings;
    this.paper = paper;
    var visible = Lanes.shown(names.size(), hidden, happenings);
    this.shown =
        Lanes.fit(visible.size(), paper.width() - LEAST_TEXT)
            ? visible
            : Lanes.shown(names.size(), node -> true, happenings);
  }

  /// Renders a trace with a lifeline for each name; see [#write].
  static String of(
      List<String> names, String beginning, List<Happening> happenings, int repeated, Paper paper) {
    var text = new TraceText(names, node -> false, happenings, paper);
    return text.write(beginning.lines().toList(), List.of(), repeated);
  }

  /// Returns the nodes that have a lifeline.
  List<Integer> shown() {
    return shown;
  }

  /// Renders the trace.
  ///
  /// @param beginning the lines above the steps
  /// @param ending the lines below the steps
  /// @param repeated the number of steps at the end of the trace that repeat forever; 0 if the
  ///   trace stays in its last state forever, or negative if it simply ends
  String write(List<String> beginning, List<String> ending, int repeated) {
    int label =
        happenings.stream()
            .mapToInt(it -> it.received() == null ? 0 : Plain.of(it.received().message()).length())
            .max()
            .orElse(0);
    var lanes =
        new Lanes(shown.stream().map(names::get).map(Plain::of).toList(), label, paper.width());
    boolean sentBefore = false;
    for (var happening : happenings) {
      var received = happening.received();
      if (received != null) {
        lanes.sent(received.sentIn(), lane(received.from()), lane(happening.node()));
        sentBefore |= received.sentIn() == 0 && received.from() != happening.node();
      }
    }
    boolean alone = names.size() == 1;
    int width = Math.max(LEAST_TEXT, paper.width() - (alone ? ALONE.length() : lanes.width()));
    if (!alone) {
      print(lanes.names(), new Line("", Ink.NORMAL));
    }
    print(alone ? ALONE : lanes.idle(), beginning, width);
    if (sentBefore) {
      print(lanes.departures(0), new Line("▶ in flight at the start", Ink.MESSAGE));
    }
    for (int i = 0; i < happenings.size(); i++) {
      var happening = happenings.get(i);
      if (happenings.size() - i == repeated) {
        print(alone ? ALONE : lanes.idle(), new Line("∞ these steps repeat forever:", Ink.BOLD));
      }
      var row = alone ? "%3s  ".formatted(i + 1) : row(lanes, i + 1, happening);
      var idle = alone ? ALONE : lanes.idle();
      var lines = lines(happening, width);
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
    print(alone ? ALONE : lanes.idle(), ending, width);
    return out.toString();
  }

  private int lane(int node) {
    return shown.indexOf(node);
  }

  private String row(Lanes lanes, int number, Happening happening) {
    var received = happening.received();
    int lane = lane(happening.node());
    return received == null
        ? lanes.row(number, lane, lane, "", Lanes.Line.SOLID)
        : lanes.row(
            number, lane, lane(received.from()), Plain.of(received.message()), happening.fate());
  }

  private List<Line> lines(Happening happening, int width) {
    var lines = new ArrayList<Line>();
    add(lines, happening.event(), Ink.BOLD, width);
    var received = happening.received();
    if (received != null) {
      add(lines, receipt(happening, received), Ink.MESSAGE, width);
    }
    happening.changes().forEach(change -> add(lines, "• " + change, Ink.NORMAL, width));
    happening.sent().forEach(sent -> add(lines, "▶ " + sent, Ink.MESSAGE, width));
    return lines;
  }

  /// Describes the message that a step consumes, without repeating the step's own text.
  private String receipt(Happening happening, Happening.Received received) {
    var message = received.message() + " from " + names.get(received.from());
    var text =
        (happening.event().endsWith(" " + message) ? "" : message + ", ")
            + (received.sentIn() == 0 ? "sent at the start" : "sent in step " + received.sentIn());
    return switch (happening.fate()) {
      case DELIVERED -> "◀ " + text;
      case LOST -> "× " + text + ", is lost";
      case DUPLICATED -> "+ " + text + ", is duplicated";
    };
  }

  private static void add(List<Line> lines, String text, Ink ink, int width) {
    Paper.wrap(text, width, 2).forEach(line -> lines.add(new Line(line, ink)));
  }

  private void print(String lanes, List<String> texts, int width) {
    var lines = new ArrayList<Line>();
    texts.forEach(text -> add(lines, text, Ink.NORMAL, width));
    lines.forEach(line -> print(lanes, line));
  }

  private void print(String lanes, Line line) {
    var row = line.text().isEmpty() ? lanes.stripTrailing() : lanes;
    out.append(row).append(paper.dress(line.text(), line.ink())).append('\n');
  }
}
