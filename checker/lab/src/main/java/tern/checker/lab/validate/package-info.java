/// Decides whether the logs of a real cluster are a behaviour of the kernel.
///
/// [IncarnationLog] cuts a daemon's log into spans: the lines that one thread writes as it handles
/// one input. [Recording] orders the spans of all daemons, and [LogValidator] follows them. For
/// each, [SpanSearch] tries the moves that [EventInference] proposes, which are steps of the
/// kernel, and [SpanComparison] compares their results with the log.
@Internal
@NullMarked
package tern.checker.lab.validate;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
