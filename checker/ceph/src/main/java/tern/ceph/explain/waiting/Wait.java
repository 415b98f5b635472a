package tern.ceph.explain.waiting;

import java.util.Optional;
import java.util.function.Supplier;

/// One thing that an activity needs before it can continue.
///
/// @param activity the activity that waits
/// @param what the missing thing, phrased so that it can follow the words "waits for"
/// @param blocker finds the step or other wait that this wait depends on, if there is one
/// @param reason explains why the wait can never end. The text is valid only if there is no blocker
///   and [WaitSearch] has found that the wait cannot end
record Wait(
    Activity activity, String what, Supplier<Optional<Blocker>> blocker, Supplier<String> reason) {
  /// The identity of a wait across states. A wait has ended when its key has disappeared.
  record Key(Activity activity, String what) {}

  Wait(Activity activity, String what, Supplier<Optional<Blocker>> blocker, String reason) {
    this(activity, what, blocker, () -> reason);
  }

  /// Returns a [Wait] in which `activity` waits for a migration at the same rank to end.
  ///
  /// @param name the name of the migration in the report
  static Wait forEnd(Activity activity, String name, PendingActivity migration) {
    return new Wait(
        activity, "the end of its " + name, migration::blocker, "the migration never ends");
  }

  Key key() {
    return new Key(activity, what);
  }
}
