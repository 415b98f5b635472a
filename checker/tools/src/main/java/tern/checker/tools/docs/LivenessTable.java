package tern.checker.tools.docs;

import static tern.checker.ceph.model.Manifest.Protocol.SEED;
import static tern.checker.ceph.model.Manifest.Protocol.SOUND;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tern.checker.binding.report.Deadline;
import tern.checker.ceph.liveness.LivenessProperties;
import tern.checker.ceph.liveness.LivenessReport;
import tern.checker.ceph.liveness.LivenessRun;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.ModelFile;
import tern.checker.engine.liveness.QuiescenceResult;

/// Generates the manual's table of liveness results, by checking each model under the unrepaired
/// and the repaired protocol.
final class LivenessTable {
  private static final LivenessRun RUN =
      new LivenessRun(
          Set.of(),
          Deadline.in(Duration.ofDays(1)),
          Runtime.getRuntime().availableProcessors(),
          LivenessRun.Progress.NONE);

  private LivenessTable() {}

  static String of(List<ModelFile> models) {
    var heads = new ArrayList<>(List.of("model", QuiescenceResult.PROPERTY));
    for (var property : LivenessProperties.Property.values()) {
      heads.add(property.toString());
    }
    var table = new MarkdownTable(heads);
    models.forEach(model -> table.addRow(row(model)));
    return table.toString();
  }

  /// Returns the table row with the liveness results of one model. Each cell shows the result for
  /// the unrepaired protocol (`seed`). If the repaired protocol (`sound`) has a different result,
  /// the cell shows that too, after an arrow.
  private static List<String> row(ModelFile file) {
    var seed = answers(file, SEED);
    var sound = answers(file, SOUND);
    var cells = new ArrayList<>(List.of(file.name()));
    for (int i = 0; i < seed.size(); i++) {
      boolean same = seed.get(i).equals(sound.get(i));
      cells.add(same ? seed.get(i) : seed.get(i) + " → " + sound.get(i));
    }
    return cells;
  }

  private static List<String> answers(ModelFile file, Protocol protocol) {
    var report = RUN.of(file.name(), protocol.toString(), file.model(protocol)).orElseThrow();
    return report.liveness().answers().stream().map(LivenessReport::words).toList();
  }
}
