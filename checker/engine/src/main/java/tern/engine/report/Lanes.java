package tern.engine.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tern.engine.report.Happening.Fate;
import tern.engine.text.Plain;

/// Draws the left part of a text sequence diagram: a vertical lifeline for each node, and arrows
/// for messages. An instance draws one diagram from top to bottom: each row continues the lifelines
/// and the messages that the rows before it have drawn. A caller announces the messages with
/// [#sent], and then draws each step's [#row], followed by its [#departures].
///
/// A message leaves its sender in the step that sends it, runs down a track beside the sender's
/// lifeline, and turns towards its receiver in the step that consumes it. So messages that cross in
/// flight cross in the diagram. All messages that a node sends to the same side share a track.
///
/// If the width allows, each arrow carries its message's name. Otherwise the lifelines are drawn
/// close together.
public final class Lanes {
  /// The column of the first lifeline.
  private static final int MARGIN = 6;

  /// The width to which a step's number is padded on the left.
  private static final int NUMBER_WIDTH = 3;

  /// The distance between lifelines that are drawn close together.
  private static final int MIN_SPACING = 8;

  /// The width that wider spacing must leave for the text on the right.
  private static final int MIN_TEXT_WIDTH = 44;

  /// The columns that an arrow needs in addition to its label.
  private static final int ARROW_WIDTH = 5;

  /// The distance between a lifeline and its tracks.
  private static final int TRACK_OFFSET = 2;

  private static final char IN_FLIGHT = '╎';
  private static final char HORIZONTAL = '─';
  private static final char CROSSING = '┼';
  private static final char GONE = ' ';

  /// The style of a node's lifeline after a step.
  public enum Line {
    /// The node is running.
    SOLID('│'),
    /// The node has shut down cleanly.
    DOTTED('┊'),
    /// The node has crashed, and its lifeline ends.
    NONE(GONE);

    private final char stroke;

    Line(char stroke) {
      this.stroke = stroke;
    }
  }

  private final List<String> nodeNames;
  private final int spacing;

  /// The current stroke of each node's lifeline.
  private final char[] strokes;

  /// For each text column, the number of messages in flight that are drawn as a vertical line in
  /// that column.
  private final int[] inFlight;

  /// The messages that each step sends, by step number.
  private final Map<Integer, List<Flight>> flights = new HashMap<>();

  private record Flight(int from, int to) {}

  /// The direction in which a message travels, with the characters that draw it.
  private enum Direction {
    LEFT(-1, '◀', '┤', '╭', '╯'),
    RIGHT(1, '▶', '├', '╮', '╰');

    /// The change of the column with each character.
    final int delta;

    final char head;

    /// The junction at which a message leaves a vertical line that continues.
    final char branch;

    /// The corner at which a message enters an empty track.
    final char trackStart;

    /// The corner at which the last message leaves a track.
    final char trackEnd;

    Direction(int delta, char head, char branch, char trackStart, char trackEnd) {
      this.delta = delta;
      this.head = head;
      this.branch = branch;
      this.trackStart = trackStart;
      this.trackEnd = trackEnd;
    }

    static Direction of(int from, int to) {
      return to > from ? RIGHT : LEFT;
    }

    /// Returns the junction at which a message joins others on a track.
    char merge() {
      return this == RIGHT ? LEFT.branch : RIGHT.branch;
    }

    /// Returns the column of the track on this side of a lifeline.
    int track(int lifeline) {
      return lifeline + TRACK_OFFSET * delta;
    }
  }

  /// Lays out the lifelines.
  ///
  /// @param names the node names, from left to right
  /// @param label the length of the longest message name
  /// @param width the width of the whole diagram, including the text on the right
  public Lanes(List<String> names, int label, int width) {
    this.nodeNames = List.copyOf(names);
    this.spacing = chooseSpacing(names, label, width - MIN_TEXT_WIDTH);
    this.strokes = new char[names.size()];
    this.inFlight = new int[width()];
    Arrays.fill(strokes, Line.SOLID.stroke);
  }

  /// Returns the first spacing that fits into a width, out of those with room for both labels and
  /// names, for labels only, and for names only.
  private static int chooseSpacing(List<String> names, int labelLength, int width) {
    int forLabels = labelLength + ARROW_WIDTH;
    int forNames = 1 + names.stream().mapToInt(String::length).max().orElse(0);
    return IntStream.of(Math.max(forLabels, forNames), forLabels, forNames)
        .filter(spacing -> spacing >= MIN_SPACING && drawnWidth(names.size(), spacing) <= width)
        .findFirst()
        .orElse(MIN_SPACING);
  }

  /// Whether so many lifelines fit into a width if they are drawn close together.
  static boolean fit(int lanes, int width) {
    return drawnWidth(lanes, MIN_SPACING) <= width;
  }

  /// Returns the number of columns up to and including the last lifeline's right track.
  private static int drawnWidth(int lanes, int spacing) {
    return MARGIN + (lanes - 1) * spacing + TRACK_OFFSET + 1;
  }

  /// Returns the width of the left part of the diagram, which holds the lifelines. The text of each
  /// step begins at this column.
  public int width() {
    return drawnWidth(nodeNames.size(), spacing) + 1; // a space before the text
  }

  private int columnOf(int node) {
    return MARGIN + spacing * node;
  }

  /// Returns the header with the node names. It has several lines if the names would overlap.
  public String names() {
    var rows = new ArrayList<StringBuilder>();
    for (int node = 0; node < nodeNames.size(); node++) {
      int column = columnOf(node);
      if (rows.stream().noneMatch(it -> it.length() < column)) {
        rows.add(new StringBuilder());
      }
      var row = rows.stream().filter(it -> it.length() < column).findFirst().orElseThrow();
      row.append(" ".repeat(column - row.length())).append(Plain.of(nodeNames.get(node)));
    }
    return String.join("\n", rows).stripTrailing();
  }

  /// Returns a row that only continues the lifelines and the messages in flight.
  public String idle() {
    return new String(verticals());
  }

  /// Announces that a step sends a message, so that the step's [#departures] show it.
  public void sent(int step, int from, int to) {
    if (from != to) {
      flights.computeIfAbsent(step, _ -> new ArrayList<>()).add(new Flight(from, to));
    }
  }

  /// Returns the diagram row that shows a step's messages leaving their sender. Calling this is
  /// optional. Without it, each of those messages is drawn as one horizontal arrow in the row where
  /// it arrives.
  public String departures(int step) {
    char[] row = verticals();
    for (var flight : flights.getOrDefault(step, List.of())) {
      drawDeparture(row, columnOf(flight.from()), Direction.of(flight.from(), flight.to()));
    }
    return new String(row);
  }

  /// Draws a message from a lifeline to its track, and counts it as in flight there.
  private void drawDeparture(char[] row, int lifeline, Direction direction) {
    int track = direction.track(lifeline);
    boolean isDrawn = row[lifeline + direction.delta] == HORIZONTAL;
    if (!isDrawn) {
      boolean bothWays = row[lifeline - direction.delta] == HORIZONTAL;
      row[lifeline] = bothWays ? CROSSING : direction.branch;
      row[lifeline + direction.delta] = HORIZONTAL;
      row[track] = inFlight[track] > 0 ? direction.merge() : direction.trackStart;
    }
    inFlight[track]++;
  }

  /// Returns the diagram row for one step.
  ///
  /// @param number the step's number
  /// @param node the node that takes the step
  /// @param from the sender of the message that the step consumes, or `node` if it consumes none
  /// @param message the name of that message
  /// @param line the style of the node's lifeline from this row on
  public String row(int number, int node, int from, String message, Line line) {
    char[] row = verticals();
    String step = Integer.toString(number);
    write(row, Math.max(0, NUMBER_WIDTH - step.length()), step);
    if (from != node) {
      drawArrival(row, columnOf(from), columnOf(node), message);
    }
    // Only the crash itself is marked with a cross: a crashed node may still have later steps.
    row[columnOf(node)] = line == Line.NONE && strokes[node] != GONE ? '✗' : '●';
    strokes[node] = line.stroke;
    return new String(row);
  }

  /// Returns the row for a step that loses or duplicates a message. The arrow ends in a sign, and
  /// does not reach the receiver.
  String faultRow(int number, int node, int from, String message, Fate fate) {
    char[] row = row(number, node, from, message, Line.SOLID).toCharArray();
    row[columnOf(node)] = strokes[node];
    int arrowHead = columnOf(node) + Integer.signum(from - node); // on the side of the sender
    row[arrowHead] = fate == Fate.LOST ? '×' : '+';
    return new String(row);
  }

  /// Draws an arrow between two lifelines. It begins on the sender's track, if that has a message.
  private void drawArrival(char[] row, int from, int to, String label) {
    var direction = Direction.of(from, to);
    int track = direction.track(from);
    int start = inFlight[track] > 0 ? track : from;
    row[start] = inFlight[track] == 1 ? direction.trackEnd : direction.branch;
    inFlight[track] = Math.max(0, inFlight[track] - 1);
    for (int column = start + direction.delta; column != to; column += direction.delta) {
      row[column] = inFlight[column] > 0 ? CROSSING : HORIZONTAL;
    }
    row[to - direction.delta] = direction.head;
    if (label.length() + ARROW_WIDTH <= Math.abs(to - from)) {
      write(row, (from + to + 1 - label.length()) / 2, label);
    }
  }

  /// Returns a row with only the lifelines and the messages in flight.
  private char[] verticals() {
    char[] row = " ".repeat(width()).toCharArray();
    for (int node = 0; node < strokes.length; node++) {
      row[columnOf(node)] = strokes[node];
    }
    for (int track = 0; track < inFlight.length; track++) {
      if (inFlight[track] > 0) {
        row[track] = IN_FLIGHT;
      }
    }
    return row;
  }

  private static void write(char[] row, int start, String name) {
    var text = Plain.of(name);
    text.getChars(0, Math.min(text.length(), row.length - start), row, start);
  }
}
