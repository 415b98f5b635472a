package tern.ceph.model.predicate;

import java.util.function.Predicate;
import tern.kernel.cluster.Cluster;

/// The input of a state predicate ([Situation]): a state of the cluster, and a way to evaluate
/// properties in it.
///
/// @param holds tests whether the property with a given name holds in the state

public record PredicateInput(Cluster state, Predicate<String> holds) {}
