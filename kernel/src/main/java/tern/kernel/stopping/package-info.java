/// A rank's handling of MDS maps, and its orderly shutdown.
@NullMarked
package tern.kernel.stopping;

import org.jspecify.annotations.NullMarked;
