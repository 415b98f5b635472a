/// Checks that some behaviour of a model or a spec matches a log of actions and partial states.
@NullMarked
package tern.tla.log;

import org.jspecify.annotations.NullMarked;
