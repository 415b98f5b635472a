package tern.lab.crash;

import java.util.List;
import tern.lab.log.DaemonLog;

/// A crash in an operator's input.
///
/// @param place the id of the crash report, or `FILE:LINE`
public record CrashReport(String place, Crash crash) {
  /// A key that is equal for reports of the same failure, in any release.
  ///
  /// @param failure the failed condition, or else Ceph's whole line
  public record Kind(String function, String failure, List<String> innermostFrames) {}

  public Kind kind() {
    var failure = crash.condition().isEmpty() ? crash.line() : crash.condition();
    return new Kind(crash.function(), failure, crash.innermost());
  }

  /// Whether the first lines of a file have the JSON of `ceph crash info` or `ceph crash ls`.
  public static boolean isJson(DaemonLog log) {
    return CrashJson.isIn(log.files().getLast());
  }

  /// Returns a crash for each report in a file, and the crashes in any text between the reports.
  public static List<CrashReport> readJson(DaemonLog log) {
    return CrashJson.read(log.files().getLast(), log.name());
  }

  /// Returns the different crashes in a log, or in any other text.
  public static List<CrashReport> readText(DaemonLog log) {
    var reader = new CrashText();
    log.forEachWithRawLine(
        line -> line.level() <= 0 || line.contains("FAILED"),
        (entry, rawLine) -> reader.read(rawLine, entry.place()));
    return reader.finish();
  }
}
