package tern.runtime;

import tern.kernel.Dir;
import tern.kernel.Mds;

/// A rank's decision on a request in a directory: serve it, delay it or redirect it.
public enum Access {
  /// The rank serves the request.
  HERE,
  /// The request waits, because the directory is freezing or frozen, or the rank is recovering.
  WAIT,
  /// The rank is not authoritative for the directory, and redirects the request.
  ELSEWHERE;

  /// Returns the decision of a rank in state `m` on a request in directory `d`.
  public static Access of(Mds m, Dir d) {
    if (m.halted() || m.state().isRecovering()) {
      return WAIT;
    }
    var dirfrag = m.cache().get(d).getOrNull();
    if (dirfrag == null || !dirfrag.auth()) {
      return ELSEWHERE;
    }
    return dirfrag.inFreeze() ? WAIT : HERE;
  }
}
