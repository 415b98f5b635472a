/// The engine behind `tern.harness`. This package and all below it are internal.
///
/// Each package is one *floor*, and uses only the floors below it. `docs/architecture.md` shows
/// them in one picture.
@NullMarked
package tern.engine;

import org.jspecify.annotations.NullMarked;
