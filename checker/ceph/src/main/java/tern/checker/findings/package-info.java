/// What the seed's protocol violates, each with its shortest trace, and what repairs it.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.findings;

import org.jspecify.annotations.NullMarked;
