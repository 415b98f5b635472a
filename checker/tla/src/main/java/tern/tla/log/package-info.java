/// Checks that some behaviour of a model or a spec matches a log of actions and partial states.
@Internal
@NullMarked
package tern.tla.log;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
