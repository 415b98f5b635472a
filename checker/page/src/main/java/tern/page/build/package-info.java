/// Builds the page, on a JVM: compiles the kernel to JavaScript, collects the data and writes the
/// files.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.page.build;

import org.jspecify.annotations.NullMarked;
