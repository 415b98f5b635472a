/// Explains why a trace ends in a violation.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.words.why;

import org.jspecify.annotations.NullMarked;
