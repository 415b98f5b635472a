package tern.checker.tools.docs;

import static tern.checker.ceph.model.Manifest.Protocol.SEED;

import java.nio.file.Path;
import tern.checker.ceph.killpoints.ExpectedKillResults;
import tern.checker.ceph.killpoints.KillMatrix;
import tern.checker.ceph.killpoints.KillPointPair;
import tern.checker.ceph.killpoints.MatrixText;
import tern.checker.ceph.model.ModelFile;
import tern.kernel.KillPoint;

/// Generates the manual's tables of kill points, the places at which Ceph can be told to crash a
/// rank.
final class KillPointTables {
  private static final String MODEL = "killpoints";

  private KillPointTables() {}

  /// Returns a table that shows which rank owns a subtree after crashes during its migration. Each
  /// cell is for one pair of kill points (places for an injected crash), one in the exporter and
  /// one in the importer, and gives the owner after both have recovered.
  static String matrix(Path spec) {
    var model = ModelFile.find(spec.resolve("models"), MODEL).model(SEED);
    var matrix =
        KillMatrix.of(
            model,
            KillPointPair.all(),
            Runtime.getRuntime().availableProcessors(),
            (_, _, _) -> {});
    var pins = ExpectedKillResults.read(spec.resolve("killpoints.json"), SEED.toString());
    var rows = new MatrixText(MODEL, SEED.toString(), model, matrix, pins).rows();
    var table = new MarkdownTable(rows.getFirst());
    rows.stream().skip(1).forEach(table::addRow);
    return table.toString();
  }

  /// Returns a table that locates each kill point (a place for an injected crash) in the spec and
  /// in Ceph.
  static String places() {
    var table = new MarkdownTable("kill point", "name", "Ceph function", "progress so far");
    for (var point : KillPoint.values()) {
      table.add(
          point.role().word() + " " + point.number(),
          "`" + point + "`",
          "`" + point.ceph() + "`",
          point.sentence());
    }
    return table.toString();
  }
}
