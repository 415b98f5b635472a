package tern.cli.ceph;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.RecordedTimes;
import tern.ceph.verify.check.Case;
import tern.engine.text.Text;

/// Estimates the duration of `tern check` from the times recorded in `spec/models/seconds.json`.
public final class TimeEstimate {
  /// The number of protocol variants whose total time is recorded for a model.
  private static final double PROTOCOLS = Manifest.Protocol.USUAL.size();

  private static final int MINUTE = 60;

  private TimeEstimate() {}

  /// Returns a line with the estimated duration of `cases`, or empty if no times are recorded.
  ///
  /// @param cores the number of cases that run in parallel
  public static Optional<String> of(Path spec, List<Case> cases, int cores) {
    var measured = spec.resolve("models/seconds.json");
    if (!Files.isRegularFile(measured)) {
      return Optional.empty();
    }
    var seconds = RecordedTimes.read(measured, Manifest.read(spec.resolve("models/manifest.json")));
    long recorded = cases.stream().mapToLong(work -> seconds.of(work.model())).sum();
    long minutes = Math.max(1, Math.round(recorded / PROTOCOLS / cores / MINUTE));
    return Optional.of(
        "Checking %s, %s at a time; estimated time: %s min"
            .formatted(Text.count(cases.size(), "case"), cores, minutes));
  }
}
