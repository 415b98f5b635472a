package tern.engine.system;

import java.util.function.Function;

/// Functions that summarise a system's values as short texts, which the fuzzer uses to measure
/// coverage. A state counts as new coverage if the texts of its nodes and messages form a new
/// combination. So the texts should include protocol phases and omit counters. Each text must be
/// the same in every JVM run.
///
/// @param node summarises a node's value
/// @param detail summarises a node's value in more detail; a new text counts as new coverage,
///   whatever the other nodes' values
/// @param message summarises a message
/// @param event returns an event's name with all its parameters
public record Outline<N, M, E>(
    Function<N, String> node,
    Function<N, String> detail,
    Function<M, String> message,
    Function<E, String> event) {}
