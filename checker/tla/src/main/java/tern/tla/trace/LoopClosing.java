package tern.tla.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Closes the loop of an infinite trace, by adding a step from the last state back to the loop's
/// first state. ITF and TLC write such a trace as a finite list of states, plus the index of the
/// state to which the trace loops back.
final class LoopClosing {
  private LoopClosing() {}

  /// Returns a copy of the finite trace `open` that ends in a loop, and records how many steps
  /// repeat. The copy has an additional step back to the state at which the loop begins, unless the
  /// last state already equals that state.
  ///
  /// @param next the index of the state at which the loop begins
  /// @param line the number of the line on which the file declares the loop
  /// @param call the action of the additional step, or null if it is unknown
  static Trace close(Trace open, int next, int line, @Nullable NamedCall call) {
    List<RecordedStep> steps = new ArrayList<>(open.steps());
    RecordedStep again = steps.get(next);
    if (!Objects.equals(steps.getLast().state(), again.state())) {
      steps.add(new RecordedStep(line, call, again.state()));
    }
    return new Trace(
        open.file(), open.line(), open.head(), steps, OptionalInt.of(steps.size() - 1 - next));
  }
}
