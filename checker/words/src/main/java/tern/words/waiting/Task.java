package tern.words.waiting;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// An activity of a rank, with everything that it needs before it can continue.
record Task(Topic topic, List<Wait> waits) {
  Task {
    waits = List.copyOf(waits);
  }

  /// Returns a task that waits for one thing. The parameters are those of [Wait].
  static Task of(Topic topic, String what, Supplier<Optional<Blocker>> blocker, String reason) {
    return new Task(topic, List.of(new Wait(topic, what, blocker, reason)));
  }

  /// Returns the blocker of a wait that needs this task to make progress.
  Optional<Blocker> blocker() {
    return Blocker.behind(waits);
  }
}
