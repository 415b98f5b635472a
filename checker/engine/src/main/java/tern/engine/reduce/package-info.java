/// Makes a search smaller: it maps symmetric states to one representative, and prepares actors for
/// the dropping of stale messages.
@NullMarked
package tern.engine.reduce;

import org.jspecify.annotations.NullMarked;
