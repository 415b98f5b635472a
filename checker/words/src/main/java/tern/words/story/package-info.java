/// Describes the steps of a trace for a reader.
///
/// ```text
/// file ──TraceFile──▶ Trace ──Replay──▶ Behaviour ──Story──▶ Scene ... ──TraceFormat──▶ text
/// ```
///
/// [tern.words.story.TraceDescription] decodes the states of a trace into the kernel's types,
/// whichever tool wrote it. [tern.words.story.DeliveryLog] follows the messages, and
/// [tern.words.story.Labels] holds the text for every action and message.
@Internal
@NullMarked
package tern.words.story;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
