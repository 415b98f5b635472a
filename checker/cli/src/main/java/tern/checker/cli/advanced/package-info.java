/// The commands `conform`, `diff` and `killpoints`.
@Internal
@NullMarked
package tern.checker.cli.advanced;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
