/// The language in which a user describes a state to search for.
@Internal
@NullMarked
package tern.words.situation;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
