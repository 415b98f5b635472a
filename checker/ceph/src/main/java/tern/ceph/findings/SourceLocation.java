package tern.ceph.findings;

import java.util.List;

/// The location of a bug in Ceph's source.
///
/// @param function the function that asserts or misbehaves, as `Class::function`
/// @param component the component that contains the function
/// @param later the status after Reef: in the sources that [Findings#compared()] names, if
///   `isCompared`, and otherwise in the run on Tentacle
/// @param upstream any report or fix by Ceph's developers, or empty
/// @param analysis paragraphs that explain the bug in Ceph's terms; empty if the trace suffices
public record SourceLocation(
    String function,
    Component component,
    FixStatus later,
    boolean isCompared,
    String upstream,
    List<String> analysis) {}
