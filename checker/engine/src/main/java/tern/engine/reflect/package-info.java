/// Inspects a user's values by reflection, to hash, order and compare them, and to notice a change
/// in place. [Container] is the table of the collections that Tern can read.
@NullMarked
package tern.engine.reflect;

import org.jspecify.annotations.NullMarked;
