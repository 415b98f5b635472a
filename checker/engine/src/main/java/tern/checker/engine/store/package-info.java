/// The tables in which a search stores states and values compactly.
@NullMarked
package tern.checker.engine.store;

import org.jspecify.annotations.NullMarked;
