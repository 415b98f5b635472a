package tern.proof;

import com.microsoft.z3.Context;
import com.microsoft.z3.Status;

/// The solver. It throws if a script is malformed or mixes sorts.
final class Z3 {
  /// The time after which a query counts as unknown, in milliseconds.
  private static final int TIMEOUT = 60_000;

  private Z3() {}

  /// Returns whether the assertions of an SMT-LIB script can all be true.
  static Status check(String script) {
    try (var context = new Context()) {
      var limits = context.mkParams();
      limits.add("timeout", TIMEOUT);
      var solver = context.mkSimpleSolver();
      solver.setParameters(limits);
      solver.add(context.parseSMTLIB2String(script, null, null, null, null));
      return solver.check();
    }
  }
}
