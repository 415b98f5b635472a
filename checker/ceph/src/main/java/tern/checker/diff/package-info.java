/// What a change of the protocol changes, for a reader.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.diff;

import org.jspecify.annotations.NullMarked;
