/// Builds the page, on a JVM: compiles the kernel to JavaScript, collects the data and writes the
/// files.
@Internal
@NullMarked
package tern.page.build;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
