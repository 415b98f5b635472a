/// Describes the steps of a trace for a reader.
///
/// ```text
/// Trace ──TraceReplay──▶ ValuePath ──TraceDescription──▶ StepDescription ...
/// ```
///
/// [tern.ceph.trace.describe.TraceDescription] decodes the states of a trace into the kernel's
/// types, whichever tool wrote it. [tern.ceph.trace.describe.DeliveryLog] follows the messages.
/// [ActionLabel], [MessageLabel] and [EntryLabel] hold the texts for the kernel's types.
@Internal
@NullMarked
package tern.ceph.trace.describe;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
