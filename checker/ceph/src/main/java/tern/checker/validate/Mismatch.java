package tern.checker.validate;

import java.util.List;
import tern.checker.value.Difference;

/// The first line of a trace that matches no step of the kernel or the spec.
///
/// @param step the number of the step; 0 is the initial state
/// @param allowed the steps that were enabled at that point
/// @param differences the differences between the line's state (left) and the closest possible
///   state (right)
public record Mismatch(
    int line, int step, String what, List<String> allowed, List<Difference> differences) {}
