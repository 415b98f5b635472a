/// Parses and evaluates the predicates on a cluster that `tern find` and `tern fuzz` search for,
/// such as `any aborted`.
@Internal
@NullMarked
package tern.ceph.model.predicate;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
