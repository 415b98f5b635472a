/// The tables in which a search stores states and values compactly.
@Internal
@NullMarked
package tern.checker.engine.store;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
