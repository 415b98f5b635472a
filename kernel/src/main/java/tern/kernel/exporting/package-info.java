/// The exporter: the rank that gives up a subtree. Each file handles one stage of the export.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.exporting;

import org.jspecify.annotations.NullMarked;
