/// The protocol between the parent and the child JVM that runs TLC.
///
/// A frame consists of a mark, a length, and a body written by a [tern.checker.value.ByteWriter].
/// The first frame is a [Request] to check or to serve. A check is answered by `PROGRESS` frames,
/// by the graph if it was requested, and by one `RESULT`; then another job may follow. A service
/// answers requests in any order, each with the request's number. The child exits when its input
/// ends.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.tlc.wire;

import org.jspecify.annotations.NullMarked;
