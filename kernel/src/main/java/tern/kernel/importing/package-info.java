/// The importer: the rank that receives a subtree. Each file handles one stage of the import.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.importing;

import org.jspecify.annotations.NullMarked;
