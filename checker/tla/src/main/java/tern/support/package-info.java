/// Code that every module above the engine uses, and that has nothing to do with TLA+: [UserError]
/// for bad input, and utilities for files, processes and the terminal. All of it is internal.
///
/// This package is in the jar of `tla`, because TLC's process needs it and loads no other jar of
/// Tern.
@NullMarked
package tern.support;

import org.jspecify.annotations.NullMarked;
