package tern.engine.fuzz;

import tern.engine.shrink.SchedulePrefix;
import tern.engine.system.Subject;

/// Follows the steps of a campaign's walks, on the thread that takes them.
public interface WalkObserver {
  /// Receives a subject that is in the state after `steps`. Unless these are none, the observer has
  /// received the same object as `steps.before` earlier, though perhaps in another walk.
  void reached(SchedulePrefix steps, Subject subject);
}
