package tern.lab;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.ceph.findings.RemedyResult;
import tern.lab.crash.Crash;

/// The outcome of one run of a plan on one cluster.
///
/// @param ceph the version that the daemons report
/// @param detail the symptom, the event that was awaited in vain, or the other crash
/// @param crashes all processes that died, apart from those that the plan killed
/// @param remedy the result of the finding's remedy; null if none was tried
/// @param health the cluster's health afterwards; null for a control, or if the run has confirmed
public record PlanResult(
    String ceph,
    PlanVerdict verdict,
    String detail,
    List<Crash> crashes,
    double seconds,
    @Nullable RemedyResult remedy,
    @Nullable Aftermath health) {
  /// A verdict with its detail.
  record Judgement(PlanVerdict verdict, String detail) {}

  /// Judges a run. An unexpected crash takes precedence, because it may have caused a symptom or a
  /// blockage.
  ///
  /// @param blockage the reason why the plan did not reach its end
  /// @param others the crashes that are not the symptom
  static Judgement judge(Optional<String> symptom, Optional<String> blockage, List<Crash> others) {
    if (!others.isEmpty()) {
      return new Judgement(PlanVerdict.ANOTHER_CRASH, others.getFirst().summary());
    }
    return blockage
        .map(it -> new Judgement(PlanVerdict.BLOCKED, it))
        .or(() -> symptom.map(it -> new Judgement(PlanVerdict.CONFIRMED, it)))
        .orElse(new Judgement(PlanVerdict.NO_SYMPTOM, ""));
  }
}
