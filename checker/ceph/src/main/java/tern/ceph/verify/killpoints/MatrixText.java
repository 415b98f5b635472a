package tern.ceph.verify.killpoints;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.binding.report.TextTable;
import tern.ceph.model.claims.Bounds;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.Summary;
import tern.engine.report.Paper;
import tern.engine.text.Text;
import tern.kernel.KillPoint;
import tern.kernel.Rules.Wish;
import tern.kernel.cluster.Model;
import tools.jackson.databind.node.JsonNodeFactory;

/// Formats a [KillMatrix] as text or as JSON.
///
/// @param name the name of the model
/// @param start the verdict to which the results are added
public record MatrixText(
    String name, Established start, Model model, KillMatrix matrix, ExpectedKillResults expected) {
  private static final String UNREACHED = "-";

  /// Whether the matrix matches the expected results in `expected`: the same pairs of kill points
  /// are unreachable, and each pair has the same problems.
  public boolean isAsExpected() {
    return expected.differences(matrix).isEmpty();
  }

  /// Returns the report: the matrix, a legend of the kill points, and any problems.
  public List<String> lines() {
    var lines = new ArrayList<String>();
    Wish wish = model.rules().exports().head();
    lines.add(
        "%s %s: final owner of %s, by kill point (A = exporter r%s, B = importer r%s)"
            .formatted(name, start.protocol().word(), wish.dir(), wish.from(), wish.to()));
    lines.add("");
    lines.addAll(table());
    lines.add("");
    lines.addAll(legend());
    lines.add("");
    lines.addAll(Summary.ofSearch(List.of(established()), Paper.PLAIN.width()));
    lines.addAll(verdict());
    return lines;
  }

  private Established established() {
    var points = matrix.cells().stream().flatMap(it -> it.pair().points().toJavaStream());
    var violated = matrix.cells().stream().flatMap(it -> it.wrong().stream());
    return start
        .within(new Bounds(model.killingAt(io.vavr.collection.TreeSet.ofAll(points))))
        .sampled(_ -> true, "in the states after the crashes")
        .deciding(Established.NO_ASSERTION, matrix.cells().stream().noneMatch(KillResult::aborts))
        .violating(violated.toList());
  }

  private List<String> table() {
    var table = new TextTable(/* headerRows= */ 1);
    rows().forEach(row -> table.add(row.toArray(new String[0])));
    return table.lines();
  }

  /// Returns the matrix as rows of text. The first row and the first column are headings.
  private List<List<String>> rows() {
    var byExporter = new TreeMap<Integer, TreeMap<Integer, KillResult>>();
    matrix
        .cells()
        .forEach(cell ->
            byExporter
                .computeIfAbsent(cell.pair().exporter(), _ -> new TreeMap<>())
                .put(cell.pair().importer(), cell));
    var columns = new TreeSet<Integer>();
    byExporter.values().forEach(row -> columns.addAll(row.keySet()));
    var table = new ArrayList<List<String>>();
    var head = new ArrayList<String>();
    head.add("exporter \\ importer");
    columns.forEach(column -> head.add(label(column)));
    table.add(head);
    byExporter.forEach((exporter, row) -> {
      var line = new ArrayList<String>();
      line.add(label(exporter));
      columns.forEach(column -> {
        var cell = row.get(column);
        line.add(cell == null ? "" : cellText(cell));
      });
      table.add(line);
    });
    return table;
  }

  /// Returns the heading for the number of a kill point. The number 0 means that the rank is not
  /// killed.
  private static String label(int number) {
    return number == 0 ? "none" : Integer.toString(number);
  }

  private static String cellText(KillResult cell) {
    if (!cell.isReached()) {
      return UNREACHED;
    }
    return cell.owners() + (cell.complaints().isEmpty() ? "" : "!");
  }

  private List<String> legend() {
    var table = new TextTable(/* headerRows= */ 0);
    var points = new TreeSet<KillPoint>();
    matrix.cells().forEach(cell -> cell.pair().points().forEach(points::add));
    for (var point : points) {
      table.add(point.role().word() + " at " + point.number(), point.toString(), point.sentence());
    }
    return table.lines();
  }

  private List<String> verdict() {
    var lines = new ArrayList<String>();
    int unreached = matrix.unreached().size();
    int combinations = matrix.cells().size();
    lines.add(
        Text.format(
            "%s, %,d states; %s.",
            Text.count(combinations, "combination"),
            matrix.states(),
            unreached == 0
                ? "all reachable"
                : "%s unreachable (shown as %s)".formatted(unreached, UNREACHED)));
    boolean hasNoComplaint = matrix.cells().stream().allMatch(cell -> cell.complaints().isEmpty());
    if (hasNoComplaint && unreached < combinations) {
      lines.add(
          "In this model, every final owner is as expected, and no property is violated after the crashes.");
    }
    for (var cell : matrix.cells()) {
      if (!cell.complaints().isEmpty()) {
        lines.add(
            "! %s: %s; expected owner %s"
                .formatted(cell.pair(), String.join(", ", cell.complaints()), cell.expected()));
      }
    }
    var differences = expected.differences(matrix);
    if (differences.isEmpty()) {
      lines.add(
          expected.unreached().isPresent()
              ? "The results match spec/killpoints.json."
              : "No expected results are recorded for this model.");
    } else {
      lines.add("Unexpected results:");
      differences.forEach(difference -> lines.add("  " + difference));
    }
    return lines;
  }

  /// Returns the report as one JSON object.
  public String json() {
    var json =
        JsonNodeFactory.instance
            .objectNode()
            .put("model", name)
            .put("protocol", start.protocol().word());
    json.put("states", matrix.states()).put("asExpected", isAsExpected());
    var cells = json.putArray("cells");
    for (var cell : matrix.cells()) {
      var object = cells.addObject();
      object.put("exporter", cell.pair().exporter()).put("importer", cell.pair().importer());
      object.put("states", cell.states()).put("dead", cell.dead());
      object.put("expected", cell.expected());
      var ends = object.putObject("ends");
      cell.ends().forEach((owner, count) -> ends.put(owner.toString(), count));
    }
    var unreached = json.putArray("unreached");
    ExpectedKillResults.byExporter(matrix.unreached())
        .forEach((exporter, importers) -> {
          var row = unreached.addObject().put("exporter", exporter);
          importers.forEach(row.putArray("importers")::add);
        });
    var complaints = json.putArray("complaints");
    for (var cell : matrix.cells()) {
      if (!cell.complaints().isEmpty()) {
        var object = complaints.addObject();
        object.put("exporter", cell.pair().exporter()).put("importer", cell.pair().importer());
        cell.complaints().forEach(object.putArray("what")::add);
      }
    }
    return established().addTo(json).toString();
  }
}
