/// A rank's journal: its entries, and the ownership of dirfrags that their replay yields.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.journal;

import org.jspecify.annotations.NullMarked;
