package tern.harness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tern.harness.Happening.Fate;

/// Draws the left part of a text sequence diagram: a vertical lifeline for each node, and arrows
/// for messages. Announce all messages with [#sent], then request the rows from top to bottom.
///
/// A message leaves its sender in the step that sends it, runs down a track beside the sender's
/// lifeline, and turns towards its receiver in the step that consumes it. So messages that cross in
/// flight cross in the diagram. All messages that a node sends to the same side share a track.
///
/// If the width allows, each arrow carries its message's name. Otherwise the lifelines are drawn
/// close together.
public final class Lanes {
  private static final int MARGIN = 6;
  private static final int CLOSE = 8;
  private static final int MIN_TEXT = 44;
  private static final int FRAME = 5;
  private static final int TRACK = 2;
  private static final char FLYING = '╎';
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

  private final List<String> names;
  private final int spacing;
  private final char[] strokes;

  /// For each text column, the number of messages in flight that are drawn as a vertical line in
  /// that column.
  private final int[] flying;

  /// The messages that each step sends, by step number.
  private final Map<Integer, List<Flight>> flights = new HashMap<>();

  private record Flight(int from, int to) {}

  /// Lays out the lifelines.
  ///
  /// @param names the node names, from left to right
  /// @param label the length of the longest message name
  /// @param width the width of the whole diagram, including the text on the right
  public Lanes(List<String> names, int label, int width) {
    this.names = List.copyOf(names);
    int named = 1 + names.stream().mapToInt(String::length).max().orElse(0);
    this.spacing =
        IntStream.of(Math.max(label + FRAME, named), label + FRAME, named)
            .filter(wide -> wide >= CLOSE && fit(names.size(), wide, width - MIN_TEXT))
            .findFirst()
            .orElse(CLOSE);
    this.strokes = new char[names.size()];
    this.flying = new int[width()];
    Arrays.fill(strokes, Line.SOLID.stroke);
  }

  /// Whether so many lifelines fit into a width if they are drawn close together.
  static boolean fit(int lanes, int width) {
    return fit(lanes, CLOSE, width);
  }

  private static boolean fit(int lanes, int spacing, int width) {
    return MARGIN + (lanes - 1) * spacing + 3 <= width;
  }

  /// Returns the width of the left part of the diagram, which holds the lifelines. The text of each
  /// step begins at this column.
  public int width() {
    return at(names.size() - 1) + 4;
  }

  private int at(int node) {
    return MARGIN + spacing * node;
  }

  /// Returns the header with the node names. It has several lines if the names would overlap.
  public String names() {
    var rows = new ArrayList<StringBuilder>();
    for (int node = 0; node < names.size(); node++) {
      int column = at(node);
      if (rows.stream().noneMatch(it -> it.length() < column)) {
        rows.add(new StringBuilder());
      }
      var row = rows.stream().filter(it -> it.length() < column).findFirst().orElseThrow();
      row.append(" ".repeat(column - row.length())).append(Plain.of(names.get(node)));
    }
    return String.join("\n", rows).stripTrailing();
  }

  /// Returns a row that only continues the lifelines and the messages in flight.
  public String idle() {
    return new String(lines());
  }

  /// Announces that a step sends a message. Call this for every message before drawing any row.
  public void sent(int step, int from, int to) {
    if (from != to) {
      flights.computeIfAbsent(step, unused -> new ArrayList<>()).add(new Flight(from, to));
    }
  }

  /// Returns the diagram row that shows a step's messages leaving their sender. Calling this is
  /// optional. Without it, each of those messages is drawn as one horizontal arrow in the row where
  /// it arrives.
  public String departures(int step) {
    char[] row = lines();
    for (var flight : flights.getOrDefault(step, List.of())) {
      int from = at(flight.from());
      int side = Integer.signum(flight.to() - flight.from());
      int track = from + TRACK * side;
      if (row[from + side] != '─') {
        row[from] = row[from - side] == '─' ? '┼' : side > 0 ? '├' : '┤';
        row[from + side] = '─';
        row[track] = (flying[track] > 0 ? "┤├" : "╮╭").charAt(side > 0 ? 0 : 1);
      }
      flying[track]++;
    }
    return new String(row);
  }

  /// Returns the diagram row for one step.
  ///
  /// @param number the step's number
  /// @param node the node that takes the step
  /// @param from the sender of the message that the step consumes, or `node` if it consumes none
  /// @param message the name of that message
  /// @param line the style of the node's lifeline from this row on
  public String row(int number, int node, int from, String message, Line line) {
    char[] row = lines();
    String step = Integer.toString(number);
    write(row, Math.max(0, 3 - step.length()), step);
    if (from != node) {
      arrow(row, at(from), at(node), message);
    }
    // Only the crash itself is marked with a cross: a crashed node may still have later steps.
    row[at(node)] = line == Line.NONE && strokes[node] != GONE ? '✗' : '●';
    strokes[node] = line.stroke;
    return new String(row);
  }

  /// Returns the row for a step that loses or duplicates a message. The arrow ends in a sign, and
  /// does not reach the receiver.
  String row(int number, int node, int from, String message, Fate fate) {
    char[] row = row(number, node, from, message, Line.SOLID).toCharArray();
    row[at(node)] = strokes[node];
    row[at(node) + Integer.signum(from - node)] = fate == Fate.LOST ? '×' : '+';
    return new String(row);
  }

  private void arrow(char[] row, int from, int to, String label) {
    int side = Integer.signum(to - from);
    int track = from + TRACK * side;
    int start = flying[track] > 0 ? track : from;
    row[start] = (flying[track] == 1 ? "╰╯" : "├┤").charAt(side > 0 ? 0 : 1);
    flying[track] = Math.max(0, flying[track] - 1);
    for (int column = start + side; column != to; column += side) {
      row[column] = flying[column] > 0 ? '┼' : '─';
    }
    row[to - side] = side > 0 ? '▶' : '◀';
    if (label.length() + FRAME <= Math.abs(to - from)) {
      write(row, (from + to + 1 - label.length()) / 2, label);
    }
  }

  private char[] lines() {
    char[] row = " ".repeat(width()).toCharArray();
    for (int node = 0; node < strokes.length; node++) {
      row[at(node)] = strokes[node];
    }
    for (int track = 0; track < flying.length; track++) {
      if (flying[track] > 0) {
        row[track] = FLYING;
      }
    }
    return row;
  }

  private static void write(char[] row, int start, String name) {
    var text = Plain.of(name);
    text.getChars(0, Math.min(text.length(), row.length - start), row, start);
  }
}
