/// Utilities for files, processes, the terminal and error messages, which every command uses.
@NullMarked
package tern.tla.support;

import org.jspecify.annotations.NullMarked;
