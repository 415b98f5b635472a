package tern.checker.tlc;

import tern.checker.value.Value;

/// A step of a behaviour: an action and the state that it leads to. The state is a record of all
/// variables.
public record TraceStep(ActionCall action, Value state) {}
