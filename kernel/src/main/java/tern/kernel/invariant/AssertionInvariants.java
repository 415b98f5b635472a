package tern.kernel.invariant;

import tern.kernel.Audit;
import tern.kernel.Mds;
import tern.kernel.cluster.Model;

/// The invariants that Ceph Nautilus checks itself: its assertions, and the migrator's audit.
///
/// [Invariants] states the meaning of each.
final class AssertionInvariants {
  private AssertionInvariants() {}

  static boolean noAssertionInv(Model model, Mds m) {
    return m.assertion() == null;
  }

  static boolean auditInv(Model model, Mds m) {
    return Audit.audit(model.rules().tree(), m);
  }
}
