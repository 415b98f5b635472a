package tern.checker.tools.docs;

import java.util.ArrayList;
import java.util.List;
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
      text.append(MarkdownTable.folded(machine.title(), table(matrix, machine))).append('\n');
    }
    return text + MarkdownTable.folded("Why no model reaches the numbered cells", reasons(matrix));
  }

  private static MarkdownTable table(Matrix matrix, PhaseMachine machine) {
    var titles = Stream.concat(Stream.of(""), machine.messageKinds().stream()).toList();
    var table = new MarkdownTable(titles);
    for (var phase : machine.phases()) {
      var cells = new ArrayList<>(List.of(phase));
      for (var messageKind : machine.messageKinds()) {
        cells.add(cell(matrix.entry(new CoverageCell(machine, phase, messageKind))));
      }
      table.addRow(cells);
    }
    return table;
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
    var text = new StringBuilder();
    for (int i = 0; i < matrix.reasons().size(); i++) {
      var reason = matrix.reasons().get(i);
      var label =
          switch (reason.kind()) {
            case BEYOND -> "*Reachable beyond the bounds of the models:* ";
            case LARGE -> "*Only in a large model:* ";
            case CANNOT, FORBIDDEN -> "";
          };
      text.append("%s. %s%s\n".formatted(i + 1, label, reason.why()));
    }
    return text.toString();
  }
}
