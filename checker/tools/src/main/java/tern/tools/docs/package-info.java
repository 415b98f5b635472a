/// Generates the diagrams and tables of the manual in `docs`, and the table in
/// `spec/coverage/COVERAGE.md`. The inputs are the sources of the spec and the kernel, the expected
/// results in `manifest.json`, the list of defects found, and an exploration of the models. `tern
/// readme` runs the generators.
@Internal
@NullMarked
package tern.tools.docs;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
