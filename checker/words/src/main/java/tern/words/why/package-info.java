/// Explains why a trace ends in a violation.
@Internal
@NullMarked
package tern.words.why;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
