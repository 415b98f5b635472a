/// Decides whether the logs of a real cluster are a behaviour of the kernel.
///
/// [IncarnationLog] cuts a daemon's log into spans, and [Recording] orders the spans of all
/// daemons. [LogValidator] searches for the kernel's events that account for each span,
/// [EventInference] proposes those events, and [SpanComparison] compares their results with the
/// log.
@Internal
@NullMarked
package tern.checker.lab.validate;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
