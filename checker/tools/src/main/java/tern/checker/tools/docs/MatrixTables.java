package tern.checker.tools.docs;

import java.util.ArrayList;
import java.util.stream.Stream;
import tern.checker.ceph.phases.CoverageCell;
import tern.checker.ceph.phases.PhaseMachine;
import tern.checker.tools.coverage.Matrix;

/// Generates the tables of message coverage: which model delivers each type of message in each
/// phase of its receiver.
final class MatrixTables {
  private MatrixTables() {}

  /// Returns a Markdown table of phases and received messages for each of the protocol's state
  /// machines, each in a `<details>` element. The tables are followed by the reasons why some
  /// messages never arrive in some phases.
  static String of(Matrix matrix) {
    var text = new StringBuilder();
    for (var machine : PhaseMachine.all()) {
      text.append("<details>\n<summary>")
          .append(machine.title())
          .append("</summary>\n\n")
          .append(table(matrix, machine))
          .append("\n</details>\n\n");
    }
    return text.append(reasons(matrix)).toString();
  }

  private static String table(Matrix matrix, PhaseMachine machine) {
    var titles = Stream.concat(Stream.of(""), machine.messageKinds().stream()).toList();
    var text = new StringBuilder(Tables.head(titles));
    for (var phase : machine.phases()) {
      var cells = new ArrayList<String>();
      cells.add(phase);
      for (var messageKind : machine.messageKinds()) {
        cells.add(cell(matrix.entry(new CoverageCell(machine, phase, messageKind))));
      }
      text.append(Tables.row(cells));
    }
    return text.toString();
  }

  private static String cell(Matrix.Entry entry) {
    return switch (entry) {
      case Matrix.Entry.Reached(var seed, var sound) ->
          seed.isPresent()
              ? seed.get() + (sound.isPresent() ? "" : " (seed)")
              : sound.orElseThrow() + " (sound)";
      case Matrix.Entry.Explained(var number, var possible) ->
          possible ? "(" + number + ")" : "" + number;
      case Matrix.Entry.Empty() -> "?";
    };
  }

  private static String reasons(Matrix matrix) {
    var text =
        new StringBuilder(
            "<details>\n<summary>Why no model reaches the numbered cells</summary>\n\n");
    for (int i = 0; i < matrix.reasons().size(); i++) {
      var reason = matrix.reasons().get(i);
      text.append(i + 1)
          .append(". ")
          .append(
              switch (reason.kind()) {
                case BEYOND -> "*Reachable beyond the bounds of the models:* ";
                case LARGE -> "*Only in a large model:* ";
                case CANNOT, FORBIDDEN -> "";
              })
          .append(reason.why())
          .append('\n');
    }
    return text.append("\n</details>\n").toString();
  }
}
