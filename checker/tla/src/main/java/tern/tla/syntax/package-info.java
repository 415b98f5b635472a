/// Reads the declarations of TLA+ modules with SANY, the parser of TLC.
@Internal
@NullMarked
package tern.tla.syntax;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
