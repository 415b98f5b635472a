/// Searches for a trace that reaches a given condition with as few faults as possible.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.search;

import org.jspecify.annotations.NullMarked;
