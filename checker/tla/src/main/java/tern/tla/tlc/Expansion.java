package tern.tla.tlc;

import java.util.List;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// A state of the spec with its successors and the values of some predicates.
///
/// @param state the state, as a record of all variables
/// @param truths the values of [GraphListener#predicates] in the state, in the same order
/// @param successors every step that the spec allows from the state, in TLC's order. A step occurs
///   twice if two branches of an action allow it; TLC also counts it twice.
public record Expansion(Value state, List<Boolean> truths, List<TraceStep> successors) {
  public Expansion {
    truths = List.copyOf(truths);
    successors = List.copyOf(successors);
  }
}
