/// Supervises calls of a user's code: enforces a time limit on them, and finds the place from which
/// an exception comes.
@NullMarked
package tern.engine.usercode;

import org.jspecify.annotations.NullMarked;
