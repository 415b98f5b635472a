/// Utilities for files, processes, the terminal and error messages, which every command uses.
@Internal
@NullMarked
package tern.tla.support;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
