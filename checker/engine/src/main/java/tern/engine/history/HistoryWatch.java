package tern.engine.history;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Learns of the histories that are checked within a step of a simulation.
public interface HistoryWatch {
  /// The warning about a history that cannot fail its check.
  String NO_RESULT = "no operation completes, so the history is linearizable for any model";

  /// Finds the watch of the step that the current thread takes, if any. The simulator sets it.
  AtomicReference<Supplier<Optional<? extends HistoryWatch>>> CURRENT =
      new AtomicReference<>(Optional::empty);

  /// Notes that a history is checked, and whether any of its operations has completed.
  void noteHistory(boolean withResult);

  static Optional<? extends HistoryWatch> current() {
    return Objects.requireNonNull(CURRENT.get()).get();
  }
}
