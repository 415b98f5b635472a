/// The commands `conform`, `diff` and `killpoints`.
@Internal
@NullMarked
package tern.cli.advanced;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
