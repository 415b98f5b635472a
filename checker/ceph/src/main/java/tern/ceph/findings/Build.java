package tern.ceph.findings;

import java.util.List;
import java.util.Locale;
import tern.kernel.Repair;

/// The result of building a repair into real Ceph.
///
/// @param remark further sentences about the runs, or about a reading of the source; may be empty
/// @param needs the other repairs without which the cluster stayed broken
/// @param wire whether the repair changes the wire format
public record Build(
    Repair repair, Outcome outcome, String remark, List<Repair> needs, boolean wire) {
  /// The result of running the plans of the repair's findings.
  public enum Outcome {
    WORKS("With this change alone, the plan showed no symptom, and the cluster served afterwards."),
    PREVENTS_THE_ORDER("The change blocked the plan, and the cluster served afterwards."),
    NEEDS_OTHERS("The cluster served afterwards only with a further change."),
    FAILS("The change did not restore the cluster."),
    UNTRIED("The change has not been built into Ceph in this form.");

    private final String sentence;

    Outcome(String sentence) {
      this.sentence = sentence;
    }

    public String sentence() {
      return sentence;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }
}
