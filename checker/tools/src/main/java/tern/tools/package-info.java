/// The commands for Tern's maintainers: `coverage`, `bench` and `readme`.
@Internal
@NullMarked
package tern.tools;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
