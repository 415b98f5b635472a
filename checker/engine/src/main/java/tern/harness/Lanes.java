package tern.harness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The left part of a sequence diagram: a vertical line for each node, arrows between them.
///
/// A message leaves its sender in the step that sends it, runs down a track beside the sender's
/// line, and turns to its receiver in the step that takes it: so messages that cross are seen to
/// cross. All that a node sends to one side shares a track.
///
/// With room enough a message's name is on its arrow; else the lines stand close together.
public final class Lanes {
  private static final int MARGIN = 6;
  private static final int CLOSE = 8;
  private static final int MIN_TEXT = 44;
  private static final int FRAME = 5;
  private static final int TRACK = 2;
  private static final char FLYING = '╎';
  private static final char GONE = ' ';

  /// What a node's line looks like after a step.
  public enum Line {
    /// The node goes on.
    SOLID('│'),
    /// It has stopped, in good order.
    DOTTED('┊'),
    /// It is no more.
    NONE(GONE);

    private final char stroke;

    Line(char stroke) {
      this.stroke = stroke;
    }
  }

  private final List<String> names;
  private final int spacing;
  private final char[] strokes;

  /// How many messages are on the track in each column.
  private final int[] flying;

  /// What each step sends.
  private final Map<Integer, List<Flight>> flights = new HashMap<>();

  private record Flight(int from, int to) {}

  /// @param names of the nodes, from left to right
  /// @param label the length of the longest name of a message
  /// @param width of the whole diagram, the text at the right included
  public Lanes(List<String> names, int label, int width) {
    this.names = List.copyOf(names);
    int wide = label + FRAME;
    boolean fits = width - MARGIN - (names.size() - 1) * wide - 3 >= MIN_TEXT;
    this.spacing = fits ? Math.max(wide, CLOSE) : CLOSE;
    this.strokes = new char[names.size()];
    this.flying = new int[width()];
    Arrays.fill(strokes, Line.SOLID.stroke);
  }

  /// Where the text begins.
  public int width() {
    return at(names.size() - 1) + 4;
  }

  private int at(int node) {
    return MARGIN + spacing * node;
  }

  /// The row with the nodes' names.
  public String names() {
    char[] row = blank(width() + names.getLast().length());
    for (int node = 0; node < names.size(); node++) {
      write(row, at(node), names.get(node));
    }
    return new String(row).stripTrailing();
  }

  /// A row in which nothing happens.
  public String idle() {
    return new String(lines());
  }

  /// Announces, before any row is drawn, that a step sends a message.
  public void sent(int step, int from, int to) {
    if (from != to) {
      flights.computeIfAbsent(step, _ -> new ArrayList<>()).add(new Flight(from, to));
    }
  }

  /// The row in which the messages of a step leave. A message that has not left in such a row gets
  /// a level arrow when it arrives.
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

  /// The row of a step; from here on the line of its node is as `line` says.
  ///
  /// @param from the node that a message comes from, or `node` itself
  /// @param message its name
  public String row(int number, int node, int from, String message, Line line) {
    char[] row = lines();
    String step = Integer.toString(number);
    write(row, Math.max(0, 3 - step.length()), step);
    if (from != node) {
      arrow(row, at(from), at(node), message);
    }
    // What is left of a node that is no more may still act.
    row[at(node)] = line == Line.NONE && strokes[node] != GONE ? '✗' : '●';
    strokes[node] = line.stroke;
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
    char[] row = blank(width());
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

  private static char[] blank(int width) {
    char[] row = new char[width];
    Arrays.fill(row, ' ');
    return row;
  }

  private static void write(char[] row, int start, String name) {
    var text = Plain.of(name);
    text.getChars(0, Math.min(text.length(), row.length - start), row, start);
  }
}
