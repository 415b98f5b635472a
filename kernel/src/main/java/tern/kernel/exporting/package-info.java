/// The exporter: the rank that gives up a subtree. Each file handles one stage of the export.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.exporting;

import org.jspecify.annotations.NullMarked;
