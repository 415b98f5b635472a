package tern.words.situation;

import java.util.function.Predicate;
import tern.kernel.cluster.Cluster;

/// A state as a predicate sees it.
///
/// @param holds tests whether the property with a given name holds in the state

public record View(Cluster state, Predicate<String> holds) {}
