package tern.spec;

import static java.util.Comparator.comparing;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.SetOf;
import tern.checker.value.Value;
import tern.engine.report.Paper;
import tern.engine.text.Text;
import tern.spec.LazyGraph.Edge;
import tern.support.Excerpt;

/// Lays out the steps of a behaviour, with the changes of the spec's variables, in 100 columns.
///
/// The changes stand beside the calls if all fit there, and otherwise below each call. Changes that
/// look like those of a network come last, so that messages do not bury the servers' state.
final class StepTable {
  private static final int WIDTH = 100;

  /// The column in which the calls begin.
  private static final int CALL_COLUMN = 6;

  /// The length after which the initial state, or one change, is cut off.
  private static final int MAX_LENGTH = 4 * WIDTH;

  private static final int MAX_CHANGES = 30;

  private static final String ARROW = " |-> ";
  private static final String UNBROKEN_ARROW = "\u00a0|->\u00a0";

  private record Row(String call, List<String> changes) {}

  private StepTable() {}

  static List<String> lines(Behaviour behaviour, Function<Edge, String> titles) {
    var rows = new ArrayList<Row>();
    rows.add(new Row("Init", List.of(Excerpt.of(behaviour.start.state.toString(), MAX_LENGTH))));
    behaviour.edges.forEach(edge -> rows.add(new Row(titles.apply(edge), changes(edge))));
    var table = beside(rows);
    return table.stream().allMatch(line -> line.length() <= WIDTH) ? table : below(rows);
  }

  /// Returns the spec's state after the last step, unless there is no step.
  static List<String> finalState(Behaviour behaviour) {
    if (behaviour.edges.isEmpty()) {
      return List.of();
    }
    var state = behaviour.edges.getLast().to.state.toString();
    return wrap("Final state of the spec: " + Excerpt.of(state, MAX_LENGTH), 4);
  }

  /// Wraps each line of `text` at spaces, but not between a field's name and its value. Indents the
  /// continuations by `hang`.
  static List<String> wrap(String text, int hang) {
    return text.replace(ARROW, UNBROKEN_ARROW)
        .lines()
        .flatMap(line -> Paper.wrap(line, WIDTH, hang).stream())
        .map(line -> line.replace(UNBROKEN_ARROW, ARROW))
        .toList();
  }

  private static List<String> changes(Edge edge) {
    var all =
        Diff.between(edge.from.state, edge.to.state).stream()
            .sorted(comparing(StepTable::isOfNetwork).thenComparing(it -> hasRecord(it.toString())))
            .flatMap(StepTable::byRecord)
            .map(change -> Excerpt.of(DifferenceText.ofChange(change), MAX_LENGTH))
            .toList();
    if (all.size() <= MAX_CHANGES) {
      return all;
    }
    var rest = Text.format("and %,d more", all.size() - MAX_CHANGES);
    return Stream.concat(all.stream().limit(MAX_CHANGES), Stream.of(rest)).toList();
  }

  /// Whether the variable of a change is a set, or a bag of records, as most networks are.
  private static boolean isOfNetwork(Difference change) {
    boolean isOfSetVariable = change.concernsSets() && change.pathOfSets().matches("\\w+");
    return isOfSetVariable || hasRecord(change.path());
  }

  /// Splits the change of a set of records into one change for each record.
  private static Stream<Difference> byRecord(Difference change) {
    if (change.left() instanceof SetOf removed
        && change.right() instanceof SetOf added
        && hasRecord(change.toString())) {
      var path = change.path();
      return Stream.concat(
          removed.elements().stream().map(it -> new Difference(path, Value.set(it), Value.set())),
          added.elements().stream().map(it -> new Difference(path, Value.set(), Value.set(it))));
    }
    return Stream.of(change);
  }

  /// Whether the text of a value shows a record.
  private static boolean hasRecord(String text) {
    return text.contains(ARROW);
  }

  private static List<String> beside(List<Row> rows) {
    int width = rows.stream().mapToInt(row -> row.call().length()).max().orElseThrow();
    var lines = new ArrayList<String>();
    for (var row : rows) {
      var changes = String.join(", ", row.changes());
      var line = Text.format("%4d  %-" + width + "s  %s", lines.size(), row.call(), changes);
      lines.add(line.stripTrailing());
    }
    return lines;
  }

  private static List<String> below(List<Row> rows) {
    var lines = new ArrayList<String>();
    for (int i = 0; i < rows.size(); i++) {
      lines.addAll(wrap(Text.format("%4d  %s", i, rows.get(i).call()), 2 * CALL_COLUMN));
      for (var line : packed(rows.get(i).changes())) {
        lines.addAll(wrap(" ".repeat(CALL_COLUMN + 2) + line, 2 * CALL_COLUMN));
      }
    }
    return lines;
  }

  /// Joins changes as long as they fit into a line. A change with a record has its own line.
  private static List<String> packed(List<String> changes) {
    var lines = new ArrayList<String>();
    for (var change : changes) {
      var joined = lines.isEmpty() ? change : lines.getLast() + ", " + change;
      if (lines.isEmpty() || hasRecord(joined) || CALL_COLUMN + 2 + joined.length() > WIDTH) {
        lines.add(change);
      } else {
        lines.set(lines.size() - 1, joined);
      }
    }
    return lines;
  }
}
