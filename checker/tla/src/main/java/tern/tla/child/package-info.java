/// The code that runs in the child JVM and calls TLC. The parent exchanges the frames of
/// `tern.tla.wire` with it over standard input and output.
///
/// TLC keeps its state in static fields, so each child JVM reads only one spec. `ChildMain` loads
/// it, and then runs one of two jobs: TLC's search (`CheckJob`), or a service that answers requests
/// (`Service`). This package has the jobs, and the packages below have the parts that they use.
@NullMarked
package tern.tla.child;

import org.jspecify.annotations.NullMarked;
