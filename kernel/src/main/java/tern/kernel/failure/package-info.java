/// The failure of a rank: which of its state survives, and how the other ranks react.
@NullMarked
package tern.kernel.failure;

import org.jspecify.annotations.NullMarked;
