/// Stores states and values in compact tables, and writes these to the file of a checkpoint.
@NullMarked
package tern.engine.store;

import org.jspecify.annotations.NullMarked;
