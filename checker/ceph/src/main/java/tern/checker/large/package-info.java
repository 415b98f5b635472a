/// Random walks of clusters that are too large for the engine: no state is hashed or remembered,
/// and a step looks only at the node where it happens.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.large;

import org.jspecify.annotations.NullMarked;
