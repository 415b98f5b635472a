package tern.checker.check;

import java.util.List;
import java.util.SortedMap;

/// What the kernel's side found.
///
/// @param complete whether every state was found
record KernelFindings(
    Counts counts,
    boolean complete,
    SortedMap<String, Long> actions,
    List<PropertyReport> properties,
    List<Violation> violations) {}
