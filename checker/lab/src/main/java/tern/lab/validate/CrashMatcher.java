package tern.lab.validate;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tern.kernel.Assertion;
import tern.kernel.KillPoint;
import tern.kernel.Rank;
import tern.lab.crash.Crash;
import tern.lab.log.LogEntry;

/// Compares a daemon's crash with the kernel's kill points and assertions.
///
/// @param at the line that reports the crash
record CrashMatcher(LogEntry at, Crash crash) {
  /// The versions of Ceph from 10 to 17. Reef is version 18.
  private static final Pattern BEFORE_REEF = Pattern.compile("1[0-7]\\..*");

  /// Reads the crash from the lines of its report.
  static CrashMatcher of(LogEntry at, List<String> report) {
    return new CrashMatcher(at, Crash.parse(String.join("\n", report)));
  }

  /// Returns the runs that account for the crash of rank `r`. The kernel has taken the whole step,
  /// and will halt before the rest of its messages arrive, unless it fails an assertion in the same
  /// function.
  ///
  /// @param runs the runs after the step; not empty
  /// @param isReached whether the kernel can die at a kill point in the step
  List<CandidateRun> select(List<CandidateRun> runs, Rank r, Predicate<KillPoint> isReached) {
    var live = runs.stream().filter(run -> run.cluster().isAlive()).toList();
    var points = Vector.of(KillPoint.values());
    var named = points.find(this::hasConditionOf);
    var possible = named.isDefined() ? named.toVector() : points.filter(this::mayBeAt);
    if (!live.isEmpty() && possible.exists(isReached)) {
      return live;
    } else if (named.isDefined()) {
      throw new LogMismatch(
          at, "the kernel does not reach this kill point with the same messages sent");
    }
    var aborted =
        runs.stream()
            .filter(it -> Option.of(it.mds(r).assertion()).exists(this::isFailureOf))
            .toList();
    if (!aborted.isEmpty()) {
      return aborted;
    } else if (live.isEmpty()) {
      var assertion = runs.getFirst().mds(r).assertion();
      throw new LogMismatch(
          at, "Ceph crashes elsewhere than the kernel, which fails the assertion " + assertion);
    }
    return live.stream().map(run -> run.depart(DepartureKind.OTHER_CRASH, at, r)).toList();
  }

  /// Whether the failed condition is that of a kill point.
  boolean hasConditionOf(KillPoint point) {
    var role = point.role() == KillPoint.Role.EXPORTER ? "export" : "import";
    return at.text().contains("mds_kill_%s_at != %s)".formatted(role, point.number()));
  }

  /// Whether the crash may be at a kill point that logs no condition. Before Reef, many use the C
  /// library's `assert`, which only the stack shows.
  boolean mayBeAt(KillPoint point) {
    return BEFORE_REEF.matcher(at.log().version()).matches()
        && List.of(point.ceph().split(", ", -1)).stream()
            .anyMatch(function -> isPlainAssertIn("Migrator::" + function));
  }

  /// Whether the crash is an abort, other than at a kill point, in the function of an assertion.
  boolean isFailureOf(Assertion assertion) {
    if (assertion.isException()) {
      return isAbortWithoutAssertion() && crash.stack().contains(assertion.ceph());
    }
    return !at.text().contains("mds_kill_")
        && (crash.function().equals(assertion.ceph()) || isPlainAssertIn(assertion.ceph()));
  }

  private boolean isPlainAssertIn(String function) {
    return isAbortWithoutAssertion()
        && crash.stackBeginsWith(List.of(Crash.PLAIN_ASSERT, function));
  }

  /// Whether the daemon has aborted without naming the function of a failed assertion.
  private boolean isAbortWithoutAssertion() {
    return crash.function().isEmpty() && at.text().contains("(Aborted)");
  }
}
