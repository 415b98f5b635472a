/// The generated parts of the manual in `docs` and of `spec/coverage/COVERAGE.md`: from what the
/// models reach, the headers of the spec's actions, the kernel's table of contents and properties,
/// the models' comments, and the manifest.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.docs;

import org.jspecify.annotations.NullMarked;
