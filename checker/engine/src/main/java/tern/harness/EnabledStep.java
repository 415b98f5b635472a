package tern.harness;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject.Choice.Kind;

/// A step that a [Simulator] can take in its current state.
///
/// @param from the sender of the message that the step concerns, or null
/// @param label the kind of that message, or the name of the timer or event; may be empty
/// @param twins the number of earlier messages of the same kind in the same channel
/// @param due the time at which the calm phase takes the step, or null if it never does
record EnabledStep(
    SimulatedStep event,
    SimulatedNode node,
    @Nullable SimulatedNode from,
    String label,
    int twins,
    Simulator.@Nullable Budget budget,
    Kind kind,
    @Nullable Duration due,
    Runnable effect) {

  /// Returns the first word of the step's name, or an empty string for a user's step.
  String verb() {
    return switch (event) {
      case SimulatedStep.Deliver unused -> "Deliver";
      case SimulatedStep.Timeout unused -> "Timeout";
      case SimulatedStep.Crash unused -> "Crash";
      case SimulatedStep.Restart unused -> "Restart";
      case SimulatedStep.NetworkFault it -> it.fault().action();
      default -> "";
    };
  }

  /// Returns the step's kind, without its nodes and parameters.
  String action() {
    return event instanceof SimulatedStep.Local it
        ? ValueFormat.ofAction(it.event() instanceof Record ? it.event() : label)
        : kind == Kind.FAULT ? verb() : verb() + " " + label;
  }

  /// Returns the step's name. Corpora and calls of [Fuzz#replay] store it, so its format must never
  /// change.
  String name() {
    if (verb().isEmpty()) {
      return label + " at " + node;
    }
    return "%s(%s%s%s)%s"
        .formatted(
            verb(),
            from == null ? "" : from + ", ",
            node,
            label.isEmpty() ? "" : ", " + label,
            twins == 0 ? "" : " #" + (twins + 1));
  }
}
