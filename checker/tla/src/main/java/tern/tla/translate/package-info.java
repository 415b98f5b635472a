/// Translates Java values to TLA+ values and back. [ByName] describes the rules.
@NullMarked
package tern.tla.translate;

import org.jspecify.annotations.NullMarked;
