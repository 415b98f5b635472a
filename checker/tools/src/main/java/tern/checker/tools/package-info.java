/// The commands for Tern's maintainers: `coverage`, `bench` and `readme`.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.tools;

import org.jspecify.annotations.NullMarked;
