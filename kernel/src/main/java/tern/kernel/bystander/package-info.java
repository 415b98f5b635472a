/// The bystander: a rank that holds a replica of a subtree that migrates between two other ranks.
@NullMarked
package tern.kernel.bystander;

import org.jspecify.annotations.NullMarked;
