/// Supervises calls of a user's code: enforces a time limit on them, and finds the place from which
/// an exception comes.
@Internal
@NullMarked
package tern.checker.engine.usercode;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
