package tern.ceph.verify.killpoints;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.ceph.model.file.LocatedJson;
import tern.ceph.model.file.Manifest.Protocol;

/// The expected results from `spec/killpoints.json`: the unreachable pairs of kill points, and the
/// known problems at each pair.
///
/// @param unreached the unreachable pairs, or empty if no expectation is recorded
public record ExpectedKillResults(
    Optional<SortedSet<KillPointPair>> unreached,
    SortedMap<KillPointPair, List<String>> complaints) {
  /// An empty set of expected results, for a model that `spec/killpoints.json` does not describe.
  public static final ExpectedKillResults NONE =
      new ExpectedKillResults(Optional.empty(), new TreeMap<>());

  /// Reads the expected results for `protocol` from a file such as `spec/killpoints.json`. Throws a
  /// [tern.support.UserError] if the file is invalid. Reef must give the results of Nautilus.
  public static ExpectedKillResults read(Path file, String protocol) {
    var fields = LocatedJson.read(file).object("unreached", "complaints");
    var byProtocol =
        fields.get("complaints").object(Protocol.SEED.toString(), Protocol.SOUND.toString());
    var unreached = new TreeSet<KillPointPair>();
    for (var row : fields.get("unreached").array()) {
      var cells = row.object("exporter", "importers");
      for (var importer : cells.get("importers").array()) {
        unreached.add(new KillPointPair(cells.get("exporter").count(), importer.count()));
      }
    }
    var complaints = new TreeMap<KillPointPair, List<String>>();
    var listed = Protocol.of(protocol) == Protocol.SOUND ? Protocol.SOUND : Protocol.SEED;
    for (var cell : byProtocol.get(listed.toString()).array()) {
      var entry = cell.object("exporter", "importer", "what");
      complaints.put(
          new KillPointPair(entry.get("exporter").count(), entry.get("importer").count()),
          entry.get("what").array().stream().map(LocatedJson::string).toList());
    }
    return new ExpectedKillResults(Optional.of(unreached), complaints);
  }

  /// Returns one line for each difference between the matrix and these expectations.
  List<String> differences(KillMatrix matrix) {
    var differences = new ArrayList<String>();
    unreached.ifPresent(known -> {
      for (var cell : matrix.cells()) {
        boolean expected = known.contains(cell.pair());
        if (cell.isReached() == expected) {
          differences.add(
              cell.pair()
                  + (expected
                      ? ": reachable, but expected to be unreachable"
                      : ": unreachable, but expected to be reachable"));
        }
      }
    });
    for (var cell : matrix.cells()) {
      var known = complaints.getOrDefault(cell.pair(), List.of());
      cell.complaints().stream()
          .filter(complaint -> !known.contains(complaint))
          .forEach(complaint -> differences.add(cell.pair() + ": unexpected: " + complaint));
      known.stream()
          .filter(complaint -> !cell.complaints().contains(complaint))
          .forEach(
              complaint -> differences.add(cell.pair() + ": expected but not found: " + complaint));
    }
    return differences;
  }

  /// Returns a map from each exporter kill point in `pairs` to the importer kill points that are
  /// paired with it.
  static Map<Integer, List<Integer>> byExporter(SortedSet<KillPointPair> pairs) {
    var rows = new TreeMap<Integer, List<Integer>>();
    pairs.forEach(
        pair -> rows.computeIfAbsent(pair.exporter(), _ -> new ArrayList<>()).add(pair.importer()));
    return rows;
  }
}
