package tern.lab.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tern.binding.Installation;
import tern.ceph.findings.Findings;
import tern.lab.crash.Symptoms;

/// Logs that the lab wrote, without the lines of most subsystems. `tern ceph reproduce` made
/// `warned-stopped` and `denied-flush` on Reef. `tern ceph record` made `kill-export-9` on Nautilus
/// and `load` on Pacific.
final class StoredLogs {
  static final Path HOME =
      Installation.spec().resolveSibling("checker/lab/src/test/resources/logs");
  private static final Findings FINDINGS = Findings.of(Installation.spec());

  private StoredLogs() {}

  static List<String> lines(String name) throws IOException {
    try (var file = new LogFile(HOME.resolve(name + ".log.xz"))) {
      return new String(file.content().readAllBytes(), UTF_8).lines().toList();
    }
  }

  /// Returns the report with its notes, and a last line `STUCK` if it has a stuck migration.
  static String report(boolean json, Path... paths) {
    var lines = new ArrayList<String>();
    try (var logs = Logs.open(List.of(paths), _ -> {})) {
      var report = new LogReport(sign -> Symptoms.withSign(FINDINGS, sign), json, lines::add);
      if (!report.write(logs, lines::add)) {
        lines.add("STUCK");
      }
    }
    return String.join("\n", lines);
  }

  static String report(Path... paths) {
    return report(false, paths);
  }
}
