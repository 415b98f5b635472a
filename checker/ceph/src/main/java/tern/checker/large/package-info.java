/// Random walks of clusters that are too large for the engine. No state is hashed or stored, and a
/// step reads only the node at which it happens.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.large;

import org.jspecify.annotations.NullMarked;
