/// Reads a user's values by reflection, to hash and compare them. [Container] is the table of the
/// collections that Tern can read.
@NullMarked
package tern.engine.reflect;

import org.jspecify.annotations.NullMarked;
