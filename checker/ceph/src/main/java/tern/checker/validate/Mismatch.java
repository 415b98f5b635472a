package tern.checker.validate;

import java.util.List;
import tern.checker.value.Difference;

/// The first line of a trace that no step explains.
///
/// @param step its number; 0 is the initial state
/// @param allowed the steps that were enabled there
/// @param differences from the line's state (left) to the nearest possible one (right)
public record Mismatch(
    int line, int step, String what, List<String> allowed, List<Difference> differences) {}
