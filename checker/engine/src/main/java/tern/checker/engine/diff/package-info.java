/// Compares the state graphs of two variants of a system.
@Internal
@NullMarked
package tern.checker.engine.diff;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
