/// The bystander: a rank that holds a replica of a subtree that migrates between two other ranks.
///
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.kernel.bystander;

import org.jspecify.annotations.NullMarked;
