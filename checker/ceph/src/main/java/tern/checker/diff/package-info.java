/// Formats the differences between two protocols for `tern diff`.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.diff;

import org.jspecify.annotations.NullMarked;
