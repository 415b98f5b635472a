package tern.lab;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/// The health of a cluster after a run that does not confirm its finding, once all holds have
/// ended.
public enum Aftermath {
  /// The plan ran to its end, and the cluster serves its file system.
  PASSED,

  /// Ceph did not follow the plan's order, and the cluster serves its file system.
  ORDER_PREVENTED,

  /// A process has crashed, or the cluster does not serve its file system.
  STILL_BROKEN;

  static Aftermath of(PlanVerdict verdict, boolean healthy) {
    if (!healthy) {
      return STILL_BROKEN;
    }
    return verdict == PlanVerdict.BLOCKED ? ORDER_PREVENTED : PASSED;
  }

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
