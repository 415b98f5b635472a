package tern.checker.engine;

import java.util.function.Function;

/// Abstracts a system's values to short texts, which give the fuzzer its coverage signal. A state
/// counts as novel if the combination of its node and message texts is new, so the texts should
/// keep protocol phases and omit counters. Each text must be the same in every JVM run.
///
/// @param node abstracts a node's value
/// @param detail abstracts a node's value more finely; a new result is novel regardless of other
///   nodes
/// @param message abstracts a message
/// @param event returns an event's name with all its parameters
public record Outline<N, M, E>(
    Function<N, String> node,
    Function<N, String> detail,
    Function<M, String> message,
    Function<E, String> event) {}
