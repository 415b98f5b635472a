package tern.engine.system;

import java.util.ArrayDeque;
import java.util.Queue;

/// Watches the latest modifiable values of a run that keeps no table of its values. It detects a
/// change through any reference, as an `Interner` does. Thread-safe.
public final class ChangeWatch {
  private static final int MAX_VALUES = 20_000;

  private final Queue<Watched> latest = new ArrayDeque<>();

  private record Watched(String what, Object value, long fingerprint) {}

  /// Starts to watch a value. If too many are watched, tests the oldest for the last time.
  ///
  /// @param what the value's name in messages
  public void add(String what, Object value, long fingerprint) {
    if (fingerprint != MutationFingerprint.CONSTANT) {
      Watched oldest;
      synchronized (this) {
        latest.add(new Watched(what, value, fingerprint));
        oldest = latest.size() > MAX_VALUES ? latest.remove() : null;
      }
      if (oldest != null) {
        requireUnchanged(oldest.what, oldest.value, oldest.fingerprint);
      }
    }
  }

  /// Throws an `InvalidProtocolException` if a watched value has changed.
  public synchronized void requireUnchanged() {
    latest.forEach(it -> requireUnchanged(it.what, it.value, it.fingerprint));
  }

  /// Throws an `InvalidProtocolException` if `value` no longer has the given fingerprint.
  public static void requireUnchanged(String what, Object value, long fingerprint) {
    if (MutationFingerprint.differs(fingerprint, value)) {
      throw MutationFingerprint.changed(what + " was changed after the step that created it");
    }
  }
}
