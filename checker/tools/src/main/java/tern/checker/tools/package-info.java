/// The commands for Tern's maintainers: `coverage`, `bench` and `readme`.
@Internal
@NullMarked
package tern.checker.tools;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
