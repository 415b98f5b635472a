package tern.engine.system;

import java.util.function.Predicate;

/// The request that a search of actors drops their stale messages, which makes it a `StaleSearch`.
///
/// @param hasCrashed whether an actor with a given value has crashed for good
public record StaleDropping<N>(Predicate<N> hasCrashed) {}
