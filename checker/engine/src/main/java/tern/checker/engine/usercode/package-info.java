/// Supervises calls of a user's code: enforces a time limit on them, finds the place from which an
/// exception comes, and escapes the texts that they return.
@Internal
@NullMarked
package tern.checker.engine.usercode;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
