package tern.engine.report;

import java.util.ArrayList;
import java.util.List;
import tern.engine.report.Happening.Fate;
import tern.engine.report.Paper.Ink;
import tern.engine.report.SequenceDiagram.Line;
import tern.engine.report.SequenceDiagram.Step;
import tern.engine.text.Plain;

/// Draws a [SequenceDiagram] for a terminal: lifelines on the left, and the text of each step on
/// the right. A compact diagram of a single node is a plain list of steps.
public final class TraceText {
  /// The left margin when there is only one node, and hence no lifelines.
  private static final String LIST_MARGIN = " ".repeat(5);

  /// The least width of the text in a compact diagram, even if that makes the diagram too wide.
  private static final int MIN_TEXT_WIDTH = 30;

  /// The indentation of the continuation of a wrapped line.
  private static final int HANGING_INDENT = 2;

  private final SequenceDiagram diagram;
  private final Paper paper;
  private final boolean compact;

  /// Whether the diagram is a plain list of steps, without lifelines.
  private final boolean isList;

  /// The nodes that have a lifeline, from left to right.
  private final List<Integer> shown;

  private final Lanes lanes;

  /// The width of the text beside the lifelines.
  private final int textWidth;

  private final StringBuilder out = new StringBuilder();

  /// Lays out a diagram. If it is compact and the paper is too narrow for all nodes, those that
  /// take no part are omitted.
  public TraceText(SequenceDiagram diagram, Paper paper) {
    this.diagram = diagram;
    this.paper = paper;
    this.compact = diagram.isCompact();
    this.isList = compact && diagram.names().size() == 1;
    boolean crowded = compact && !Lanes.fit(diagram.shown().size(), paper.width() - MIN_TEXT_WIDTH);
    this.shown = crowded ? diagram.activeOr(node -> false) : diagram.shown();
    var names = shown.stream().map(diagram.names()::get).map(Plain::of).toList();
    int longestLabel = diagram.steps().stream().mapToInt(it -> it.label().length()).max().orElse(0);
    this.lanes = new Lanes(names, longestLabel, paper.width());
    int rest = paper.width() - idle().length();
    this.textWidth = compact ? Math.max(MIN_TEXT_WIDTH, rest) : rest;
  }

  /// Draws the steps of a diagram, with no text around them.
  public static String of(SequenceDiagram diagram, Paper paper) {
    return new TraceText(diagram, paper).write(List.of(), List.of());
  }

  /// Returns the nodes that have a lifeline.
  public List<Integer> shown() {
    return shown;
  }

  /// Draws the diagram.
  ///
  /// @param beginning the lines above the steps
  /// @param ending the lines below the steps
  public String write(List<String> beginning, List<String> ending) {
    printHeader(beginning);
    for (int number = 1; number <= diagram.steps().size(); number++) {
      if (diagram.beginsCycle(number)) {
        printForever((compact ? "" : "from here on, ") + "these steps repeat forever:");
      }
      printStep(number, diagram.steps().get(number - 1));
    }
    if (diagram.end() instanceof TraceEnd.Stays) {
      printForever(
          compact
              ? "no fair step is enabled, so the trace can end here."
              : "from here on, nothing more happens.");
    }
    ending.forEach(this::printRemark);
    return out.toString();
  }

  /// Announces all messages to the lanes, and prints the rows above the first step.
  private void printHeader(List<String> beginning) {
    boolean hasInitialMessage = false;
    for (var step : diagram.steps()) {
      var it = step.happening();
      var received = it.received();
      if (received != null) {
        lanes.sent(received.sentIn(), lane(received.from()), lane(it.node()));
        hasInitialMessage |=
            received.sentIn() == Happening.AT_START && received.from() != it.node();
      }
    }
    diagram.inFlight().forEach(it -> lanes.sent(it.sentIn(), lane(it.from()), lane(it.to())));
    if (!isList) {
      out.append(lanes.names()).append('\n');
    }
    beginning.forEach(this::printRemark);
    if (compact && hasInitialMessage) {
      print(
          lanes.departures(Happening.AT_START), new Line("▶ in flight at the start", Ink.MESSAGE));
    }
    printSpace();
  }

  private void printRemark(String text) {
    wrap(text, Ink.NORMAL).forEach(line -> print(idle(), line));
  }

  private void printForever(String sentence) {
    print(idle(), new Line("∞ " + sentence, Ink.BOLD));
    printSpace();
  }

  private void printStep(int number, Step step) {
    var lines = lines(step);
    print(isList ? "%3s  ".formatted(number) : row(number, step), lines.getFirst());
    for (int i = 1; i < lines.size(); i++) {
      boolean showsDepartures = !isList && i == lines.size() - 1;
      print(showsDepartures ? lanes.departures(number) : idle(), lines.get(i));
    }
    printSpace();
  }

  private String row(int number, Step step) {
    var it = step.happening();
    var received = it.received();
    int lane = lane(it.node());
    int from = received == null ? lane : lane(received.from());
    if (received != null && it.fate() != Fate.DELIVERED) {
      return lanes.faultRow(number, lane, from, step.label(), it.fate());
    }
    var lifeline =
        switch (step.status()) {
          case LIVES -> Lanes.Line.SOLID;
          case STOPPED -> Lanes.Line.DOTTED;
          case HALTED, DIED -> Lanes.Line.NONE;
        };
    return lanes.row(number, lane, from, step.label(), lifeline);
  }

  private List<Line> lines(Step step) {
    var it = step.happening();
    var lines = new ArrayList<>(wrap(it.event(), Ink.BOLD));
    for (var remark : step.remarks()) {
      lines.addAll(wrapWithIndent(remark.text(), remark.ink(), /* indent= */ 0));
    }
    if (it.received() != null) {
      lines.addAll(wrap(receipt(it, it.received()), Ink.MESSAGE));
    }
    for (var change : it.changes()) {
      boolean bad = !compact && change.startsWith("✗");
      lines.addAll(bad ? wrap(change, Ink.BAD) : wrap("• " + change, Ink.NORMAL));
    }
    it.sent().forEach(sent -> lines.addAll(wrap("▶ " + sent, Ink.MESSAGE)));
    return lines;
  }

  /// Describes the message that a step consumes, without repeating the step's own text.
  private String receipt(Happening happening, Happening.Received received) {
    var parts = new ArrayList<String>();
    var message = received.message() + " from " + diagram.names().get(received.from());
    if (!happening.event().endsWith(" " + message)) {
      parts.add(message);
    }
    if (received.sentIn() > Happening.AT_START) {
      parts.add("sent in step " + received.sentIn());
    } else if (compact) {
      parts.add("sent at the start");
    }
    var text = String.join(", ", parts);
    return switch (happening.fate()) {
      case DELIVERED -> "◀ " + text;
      case LOST -> "× " + text + ", is lost";
      case DUPLICATED -> "+ " + text + ", is duplicated";
    };
  }

  private List<Line> wrap(String text, Ink ink) {
    return wrapWithIndent(text, ink, HANGING_INDENT);
  }

  private List<Line> wrapWithIndent(String text, Ink ink, int indent) {
    return Paper.wrap(text, textWidth, indent).stream().map(line -> new Line(line, ink)).toList();
  }

  private int lane(int node) {
    return shown.indexOf(node);
  }

  /// Returns the left part of a row in which no step is taken.
  private String idle() {
    return isList ? LIST_MARGIN : lanes.idle();
  }

  /// Prints a row without text, if the diagram's steps are set apart.
  private void printSpace() {
    if (diagram.style() == SequenceDiagram.Style.NARRATED) {
      print(idle(), new Line("", Ink.NORMAL));
    }
  }

  private void print(String left, Line line) {
    var row = line.text().isEmpty() ? left.stripTrailing() : left;
    out.append(row).append(paper.dress(line.text(), line.ink())).append('\n');
  }
}
