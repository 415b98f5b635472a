package tern.checker.lab;

import java.util.List;
import java.util.Optional;
import tern.checker.lab.cluster.Crash;

/// The outcome of one run of a plan on one cluster.
///
/// @param ceph the version that the daemons report
/// @param detail the symptom, the event that was awaited in vain, or the other crash
/// @param crashes all processes that died, apart from those that the plan killed
public record Run(
    String ceph, Verdict verdict, String detail, List<Crash> crashes, double seconds) {
  /// A verdict with its detail.
  record Judgement(Verdict verdict, String detail) {}

  /// Judges a run. An unexpected crash takes precedence, because it may have caused a symptom or a
  /// blockage.
  ///
  /// @param blockage the reason why the plan did not reach its end
  /// @param others the crashes that are not the symptom
  static Judgement judge(Optional<String> symptom, Optional<String> blockage, List<Crash> others) {
    if (!others.isEmpty()) {
      return new Judgement(Verdict.ANOTHER_CRASH, others.getFirst().summary());
    }
    return blockage
        .map(it -> new Judgement(Verdict.BLOCKED, it))
        .or(() -> symptom.map(it -> new Judgement(Verdict.CONFIRMED, it)))
        .orElse(new Judgement(Verdict.NO_SYMPTOM, ""));
  }
}
