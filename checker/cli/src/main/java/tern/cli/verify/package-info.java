/// The commands `check`, `explore`, `find`, `liveness` and `fuzz`.
@Internal
@NullMarked
package tern.cli.verify;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
