package tern.checker.validate;

import java.util.List;
import tern.checker.value.Difference;

/// A report of the first trace line that the kernel or the spec does not allow.
///
/// @param step the position of the line's step in the trace; 0 is the initial state
/// @param allowed the steps that the model allowed instead
/// @param differences the differences between the state in the line (left) and the most similar
///   state that the model allows there (right)
public record Mismatch(
    int line, int step, String what, List<String> allowed, List<Difference> differences) {}
