/// What makes the page, on a JVM: it compiles the kernel, gathers the data and writes the files.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.page.build;

import org.jspecify.annotations.NullMarked;
