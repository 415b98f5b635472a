/// Reads and writes traces of any spec in Tern's own NDJSON, ITF, TLC's text and TLC's JSON. A
/// [Trace] holds the contents of a file; a [ValuePath] holds the complete states and actions that
/// result from replaying it.
///
/// ```text
/// file ──TraceReader──▶ Trace ──TraceReplay──▶ ValuePath ──NdjsonTrace, ItfTrace──▶ text
/// ```
@NullMarked
package tern.tla.trace;

import org.jspecify.annotations.NullMarked;
