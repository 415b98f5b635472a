/// The commands for teaching: `page`, `serve` and `assignment`.
@Internal
@NullMarked
package tern.cli.teach;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
