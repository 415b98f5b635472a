/// The code that runs in the child JVM and calls TLC. The parent exchanges the frames of
/// `tern.tla.wire` with it over standard input and output.
///
/// TLC keeps its state in static fields, so each child JVM reads only one spec. `ChildMain` loads
/// it (`LoadedSpec`), and then runs TLC's search (`CheckJob`) or answers requests (`Service`).
/// `TlcPatches` repairs the bundled TLC.
@NullMarked
package tern.tla.child;

import org.jspecify.annotations.NullMarked;
