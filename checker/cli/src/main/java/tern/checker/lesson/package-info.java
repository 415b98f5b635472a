/// Reads lesson files, and checks them by search.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.lesson;

import org.jspecify.annotations.NullMarked;
