/// Compares the state graphs of two variants of a system.
@NullMarked
package tern.engine.diff;

import org.jspecify.annotations.NullMarked;
