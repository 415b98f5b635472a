/// Calls a user's code, and detects its mistakes: a broken rule of a protocol, a value changed in
/// place, or a call that never returns.
@Internal
@NullMarked
package tern.checker.engine.guard;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
