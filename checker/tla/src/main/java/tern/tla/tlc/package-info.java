/// Runs TLC from Java: [TlcRun] model-checks a spec, and [SpecService] evaluates its initial
/// states, successors and constants on request.
///
/// TLC keeps its state in static fields and prints to standard output, so each spec runs in a child
/// JVM, which ends no later than this JVM. No result is parsed from TLC's printed output. The child
/// works in a temporary directory that is deleted when it ends; nothing is written beside the spec.
///
/// The code that calls TLC is in `tern.tla.child` and runs only in the child, so the caller can
/// choose the [TlcJar].
@NullMarked
package tern.tla.tlc;

import org.jspecify.annotations.NullMarked;
