/// Parses and evaluates the predicates that a user writes on the states of a class or a spec, as in
/// `tern find`.
@Internal
@NullMarked
package tern.binding.predicate;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
