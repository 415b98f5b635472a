/// Checks traces of other implementations against the kernel and the spec.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.validate;

import org.jspecify.annotations.NullMarked;
