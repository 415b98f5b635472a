/// Takes the steps of a given trace ([Interpreter]), and describes what each has changed
/// ([TransitionDescriber]).
@NullMarked
package tern.engine.trace;

import org.jspecify.annotations.NullMarked;
