package tern.kernel.invariant;

import tern.kernel.Audit;
import tern.kernel.Mds;
import tern.kernel.cluster.Model;

/// The invariants that Ceph Nautilus checks itself: its assertions, and the migrator's audit.
final class AssertionInvariants {
  private AssertionInvariants() {}

  /// No rank and no client fails an assertion.
  ///
  /// Without it: a metadata server crashes in the middle of a migration, or a client crashes and
  /// loses its mounts.
  static boolean noAssertionInv(Model model, Mds m) {
    return m.assertion() == null;
  }

  /// At every serving rank, the export and import entries agree with the subtree map, as the
  /// migrator's audit requires.
  ///
  /// Without it: the audit that Ceph Nautilus runs at the end of an export crashes the server.
  static boolean auditInv(Model model, Mds m) {
    return Audit.audit(model.rules().tree(), m);
  }
}
