package tern.checker.engine;

import java.util.function.Function;

/// A system in words, for a fuzzer. A state is novel if the outlines of its nodes and messages have
/// not been seen together, so they should keep phases and leave out counters. Each text is the same
/// in every process.
///
/// @param node the outline of a node's value
/// @param detail a finer one, which is novel on its own, whatever the other nodes are
/// @param message the outline of a message
/// @param event the name of an event with all its parameters
public record Outline<N, M, E>(
    Function<N, String> node,
    Function<N, String> detail,
    Function<M, String> message,
    Function<E, String> event) {}
