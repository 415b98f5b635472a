/// Takes random walks through a spec inside TLC's JVM, for the tests that drive Java code along
/// them.
@NullMarked
package tern.tla.child.walk;

import org.jspecify.annotations.NullMarked;
