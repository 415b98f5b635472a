package tern.ceph.trace.describe;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.engine.report.SequenceDiagram.Status;

/// One step of a trace, described for a reader.
///
/// @param number the number of the step, from 1
/// @param title the action with its parameters
/// @param label the action in a few everyday words; empty if the action is unknown
/// @param plainly a sentence that says what happens and why, without Ceph's terms
/// @param reason a sentence that says what happens and why; empty if the action is unknown
/// @param actor the participant that takes the step
/// @param arrival the message that the step received, or null
/// @param changes the changes to the actor's state, one per line
/// @param sent the messages that the step sent, one per line
/// @param fate whether the actor is still running after the step, and if not, why
public record StepDescription(
    int number,
    String title,
    String label,
    String plainly,
    String reason,
    Participant actor,
    @Nullable InFlight arrival,
    List<String> changes,
    List<String> sent,
    Status fate) {
  public StepDescription {
    changes = List.copyOf(changes);
    sent = List.copyOf(sent);
  }

  /// Returns a one-line caption for the step. It quotes the received message, if any, in everyday
  /// words, and then gives the action's label. The label is omitted if the action only handles that
  /// message.
  public String caption() {
    var action = isHandler() || label.isEmpty() ? "" : ": " + label;
    return arrival == null ? label : "“" + arrival.says() + "”" + action;
  }

  /// Whether the action's name, without its parameters, is that of a message handler.
  private boolean isHandler() {
    return title.split("\\(", 2)[0].contains("Handle");
  }
}
