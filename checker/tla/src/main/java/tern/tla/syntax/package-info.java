/// Reads the declarations of TLA+ modules with SANY, the parser of TLC.
@NullMarked
package tern.tla.syntax;

import org.jspecify.annotations.NullMarked;
