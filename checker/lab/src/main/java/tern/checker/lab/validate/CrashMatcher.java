package tern.checker.lab.validate;

import java.util.List;
import tern.checker.lab.crash.Crash;
import tern.checker.lab.log.LogEntry;
import tern.kernel.Assertion;
import tern.kernel.KillPoint;

/// Compares a daemon's crash with the kernel's kill points and assertions.
///
/// @param at the line that reports the crash
record CrashMatcher(LogEntry at, Crash crash) {
  /// Reads the crash from the lines of its report.
  static CrashMatcher of(LogEntry at, List<String> report) {
    return new CrashMatcher(at, Crash.of("", String.join("\n", report), 0));
  }

  /// Whether the failed condition is that of a kill point.
  boolean names(KillPoint point) {
    var role = point.role() == KillPoint.Role.EXPORTER ? "export" : "import";
    return at.text().contains("mds_kill_%s_at != %s)".formatted(role, point.number()));
  }

  /// Whether the crash may be at a kill point that logs no condition. Before Reef, many use the C
  /// library's `assert`, which only the stack shows.
  boolean suggests(KillPoint point) {
    return at.log().version().matches("1[0-7]\\..*")
        && List.of(point.ceph().split(", ", -1)).stream()
            .anyMatch(function -> isPlainAssertIn("Migrator::" + function));
  }

  /// Whether the crash is an abort, other than at a kill point, in the function of an assertion.
  boolean fails(Assertion assertion) {
    if (assertion.isException()) {
      return crash.function().isEmpty()
          && at.text().contains("(Aborted)")
          && crash.stack().contains(assertion.ceph());
    }
    return !at.text().contains("mds_kill_")
        && (crash.function().equals(assertion.ceph()) || isPlainAssertIn(assertion.ceph()));
  }

  private boolean isPlainAssertIn(String function) {
    return crash.function().isEmpty()
        && at.text().contains("(Aborted)")
        && crash.stack().stream().limit(2).toList().equals(List.of("assert", function));
  }
}
