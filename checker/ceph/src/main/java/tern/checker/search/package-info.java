/// Searches for the trace to a situation that needs the fewest faults.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.search;

import org.jspecify.annotations.NullMarked;
