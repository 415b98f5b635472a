/// Searches for a trace that reaches a given condition with as few faults as possible.
@Internal
@NullMarked
package tern.checker.search;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
