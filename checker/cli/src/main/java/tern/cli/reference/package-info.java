/// The commands that list findings, models, properties, repairs and assertions.
@Internal
@NullMarked
package tern.cli.reference;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
