/// The protocol between the parent and the child JVM that runs TLC.
///
/// A frame consists of a fixed marker, a length, and a body written by a
/// [tern.checker.value.ByteWriter]. The parent's first frame is a [RequestKind] for one of two
/// jobs: a model check, or a service that evaluates the spec on demand. During a model check, the
/// child sends `PROGRESS` frames, the state graph if it was requested, and one `RESULT`; then
/// another job may follow. During a service, the child answers requests in any order, and each
/// answer carries the request's number. The child exits when its input ends.
@NullMarked
package tern.tla.wire;

import org.jspecify.annotations.NullMarked;
