package tern.tla.trace;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;

/// A step as a trace file records it: an action, the resulting state, or both.
///
/// @param line the step's line number in the file
/// @param declaredPicks in a trace of Quint, the names for which any step may pick a value
public record RecordedStep(
    int line, @Nullable NamedCall call, @Nullable Value state, Set<String> declaredPicks) {
  public RecordedStep(int line, @Nullable NamedCall call, @Nullable Value state) {
    this(line, call, state, Set.of());
  }
}
