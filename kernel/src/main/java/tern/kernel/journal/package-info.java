/// A rank's journal: its entries, and the ownership of dirfrags that their replay yields.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel.journal;

import org.jspecify.annotations.NullMarked;
