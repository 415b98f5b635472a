package tern.tla.child.walk;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;

/// A random walk as a linked list from its last state, so that walks share their prefixes. Compared
/// by identity.
public final class WalkPrefix {
  final @Nullable WalkPrefix before;
  public final TLCState state;
  final long fingerprint;

  /// The name of the last step's action; empty for an initial state.
  final String action;

  /// The number of steps.
  final int length;

  WalkPrefix(@Nullable WalkPrefix before, String action, TLCState state) {
    this.before = before;
    this.action = action;
    this.state = state;
    this.fingerprint = state.fingerPrint();
    this.length = before == null ? 0 : before.length + 1;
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
