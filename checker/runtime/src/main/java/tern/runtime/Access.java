package tern.runtime;

import tern.kernel.Dir;
import tern.kernel.Mds;

/// What a rank does with a request in a directory.
public enum Access {
  /// It serves it.
  HERE,
  /// It lets it wait: the directory freezes or is frozen, or the rank recovers.
  WAIT,
  /// It sends it to another rank.
  ELSEWHERE;

  /// At a rank with this value.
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
