/// The exporter: the rank that gives up a subtree. Each file handles one stage of the export.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.exporting;

import org.jspecify.annotations.NullMarked;
