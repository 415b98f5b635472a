/// Inspects a user's values by reflection, to hash, order and compare them, and to notice a change
/// in place.
@Internal
@NullMarked
package tern.checker.engine.reflect;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
