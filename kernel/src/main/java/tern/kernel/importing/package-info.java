/// The importer: the rank that receives a subtree. Each file handles one stage of the import.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.importing;

import org.jspecify.annotations.NullMarked;
