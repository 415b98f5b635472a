/// Describes the steps of a trace for a reader.
///
/// ```text
/// Trace ──TraceReplay──▶ ValuePath ──TraceDescription──▶ StepDescription ...
/// ```
///
/// [tern.checker.ceph.describe.TraceDescription] decodes the states of a trace into the kernel's
/// types, whichever tool wrote it. [tern.checker.ceph.describe.DeliveryLog] follows the messages.
/// [ActionLabel], [MessageLabel] and [EntryLabel] hold the texts for the kernel's types.
@Internal
@NullMarked
package tern.checker.ceph.describe;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
