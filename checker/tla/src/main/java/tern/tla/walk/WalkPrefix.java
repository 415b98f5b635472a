package tern.tla.walk;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.HashMixer;

/// A random walk as a linked list from its last state, so that walks share their prefixes. Compared
/// by identity.
public final class WalkPrefix {
  final @Nullable WalkPrefix before;

  /// Only a [Renumbering] changes it.
  public final int[] state;

  /// The name of the last step's action; empty for an initial state.
  final String action;

  /// The number of steps.
  public final int length;

  public WalkPrefix(@Nullable WalkPrefix before, String action, int[] state) {
    this.before = before;
    this.action = action;
    this.state = state.clone();
    this.length = before == null ? 0 : before.length + 1;
  }

  /// Returns a hash that tells states apart.
  public static long fingerprint(int[] state) {
    long hash = 0;
    for (int number : state) {
      hash = HashMixer.mix(hash, number);
    }
    return hash;
  }

  /// Returns all prefixes of this walk, from its initial state to the whole.
  public List<WalkPrefix> prefixes() {
    var all = new ArrayList<WalkPrefix>();
    for (var at = this; at != null; at = at.before) {
      all.add(at);
    }
    return all.reversed();
  }
}
