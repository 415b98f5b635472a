/// The bystander: a rank that holds a replica of a subtree that migrates between two other ranks.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel.bystander;

import org.jspecify.annotations.NullMarked;
