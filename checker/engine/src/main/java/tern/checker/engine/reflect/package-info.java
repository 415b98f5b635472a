/// Inspects a user's values by reflection, to hash, order and compare them, and to notice a change
/// in place.
@NullMarked
package tern.checker.engine.reflect;

import org.jspecify.annotations.NullMarked;
