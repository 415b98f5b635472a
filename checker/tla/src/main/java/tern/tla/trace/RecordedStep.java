package tern.tla.trace;

import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;

/// A step as a trace file records it: an action, the resulting state, or both.
///
/// @param line the step's line number in the file
public record RecordedStep(int line, @Nullable NamedCall call, @Nullable Value state) {}
