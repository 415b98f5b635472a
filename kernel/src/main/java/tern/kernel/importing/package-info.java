/// The importer: the rank that receives a subtree. Each file handles one stage of the import.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.importing;

import org.jspecify.annotations.NullMarked;
