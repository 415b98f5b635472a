package tern.checker.conform;

import java.util.List;
import tern.checker.tlc.TraceStep;

/// The steps that only the spec allows, and those that only the Java side allows, in one state.
///
/// @param outside whether the spec reaches a state that the class's own bound excludes
record Unmatched(List<TraceStep> spec, List<TraceStep> javaSide, boolean outside) {
  static final Unmatched NONE = new Unmatched(List.of(), List.of(), /* outside= */ false);

  /// The result if the class's own bound excludes an initial state of the spec.
  static final Unmatched START_OUTSIDE = new Unmatched(List.of(), List.of(), /* outside= */ true);
}
