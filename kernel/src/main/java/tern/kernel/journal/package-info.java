/// A rank's journal: its entries, and the ownership of dirfrags that their replay yields.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.journal;

import org.jspecify.annotations.NullMarked;
