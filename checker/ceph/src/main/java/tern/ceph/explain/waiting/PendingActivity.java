package tern.ceph.explain.waiting;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// An activity of a rank, with everything that it needs before it can continue.
record PendingActivity(Activity activity, List<Wait> waits) {
  PendingActivity {
    waits = List.copyOf(waits);
  }

  /// Returns an activity that waits for one thing. The parameters are those of [Wait].
  static PendingActivity of(
      Activity activity, String what, Supplier<Optional<Blocker>> blocker, String reason) {
    return new PendingActivity(activity, List.of(new Wait(activity, what, blocker, reason)));
  }

  /// Returns a dependency on this activity's first wait, for use by another activity that this
  /// activity holds up. The result is empty if the activity has no waits.
  Optional<Blocker> blocker() {
    return Blocker.behind(waits);
  }
}
