/// Converts between TLC's values and those that the parent JVM sends and receives.
@NullMarked
package tern.tla.child.values;

import org.jspecify.annotations.NullMarked;
