/// Changes how TLC behaves. `TlcPatches` inserts the repairs of the bundled TLC's wrong results
/// into its classes. Other types supply operators of the community modules and the formulas of a
/// probe, and keep TLC's sockets on the loopback interface.
///
/// A repair restores the meaning of TLA+, knows nothing of any spec, and has a test that fails
/// without it.
@NullMarked
package tern.tla.child.patch;

import org.jspecify.annotations.NullMarked;
