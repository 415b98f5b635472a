package tern.ceph.explain.waiting;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tern.kernel.Event;

/// The immediate reason why a [Wait] has not ended in a given state: either a step that has yet to
/// be taken, or another wait.
sealed interface Blocker {
  /// A step that is enabled and has not been taken yet, such as the delivery of a message.
  ///
  /// @param fact a clause that explains why the step matters; may be empty
  record Pending(String fact, Event event) implements Blocker {}

  /// Another wait, which has to end first.
  record Behind(Wait other) implements Blocker {}

  /// Returns a dependency on the given wait.
  static Optional<Blocker> behind(Wait wait) {
    return Optional.of(new Behind(wait));
  }

  /// Returns a dependency on the first of the given waits, or empty if there are none.
  static Optional<Blocker> behind(List<Wait> waits) {
    return waits.stream().findFirst().map(Behind::new);
  }

  /// Applies the function `blocker` to the items in order, and returns the first result that is not
  /// empty.
  static <T> Optional<Blocker> first(Iterable<T> items, Function<T, Optional<Blocker>> blocker) {
    for (var item : items) {
      var found = blocker.apply(item);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}
