package tern.engine.simulator;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tern.engine.report.ValueFormat;
import tern.engine.simulator.DelayPolicy.Level;
import tern.engine.system.Subject.Choice.Kind;
import tern.harness.Fault;
import tern.harness.SimulatedStep;

/// A step that a `Simulator` can take in its current state.
///
/// @param from the sender of the message that the step concerns, or null
/// @param label the kind of that message, or the name of the timer or event; may be empty
/// @param earlier the number of earlier messages of the same kind in the same channel, or of the
///   node's earlier enabled timers with the same name
/// @param budget the budget of which the step uses one unit, or null if it is free
/// @param due the time at which the calm phase takes the step, or null if it never does
/// @param delays the delays of tasks that the step causes
record EnabledStep(
    SimulatedStep event,
    WalkNode node,
    @Nullable WalkNode from,
    String label,
    int earlier,
    @Nullable WalkBudget budget,
    Kind kind,
    @Nullable Duration due,
    Level delays,
    Runnable effect) {
  private static final String NO_LABEL = "";

  /// The value of `due` for a step that the calm phase never takes.
  private static final @Nullable Duration NEVER = null;

  /// The value of `budget` for a step that uses none.
  private static final @Nullable WalkBudget FREE = null;

  /// Returns the arrival of a message.
  static EnabledStep delivery(Packet<?> it, int earlier, Runnable effect) {
    var event = new SimulatedStep.Deliver(it.from().name(), it.to().name(), it.message());
    return new EnabledStep(
        event,
        it.to(),
        it.from(),
        it.kind(),
        earlier,
        FREE,
        Kind.PLAIN,
        it.due(),
        Level.NONE,
        effect);
  }

  /// Returns a fault that strikes a message.
  static EnabledStep networkFault(
      Fault fault, Packet<?> it, int earlier, WalkBudget budget, Runnable effect) {
    var event =
        new SimulatedStep.NetworkFault(fault, it.from().name(), it.to().name(), it.message());
    var label = fault == Fault.RESET ? NO_LABEL : it.kind();
    return new EnabledStep(
        event, it.to(), it.from(), label, earlier, budget, Kind.FAULT, NEVER, Level.NONE, effect);
  }

  static EnabledStep timeout(
      WalkNode node, String timer, int earlier, Duration due, Level delays, Runnable effect) {
    var event = new SimulatedStep.Timeout(node.name(), timer);
    return new EnabledStep(
        event, node, /* from= */ null, timer, earlier, FREE, Kind.TIMER, due, delays, effect);
  }

  static EnabledStep crash(WalkNode node, WalkBudget budget, Runnable effect) {
    var event = new SimulatedStep.Crash(node.name());
    return withoutMessage(event, node, NO_LABEL, budget, Kind.FAULT, NEVER, Level.NONE, effect);
  }

  /// Returns the restart of a node, which the calm phase takes before any other step.
  static EnabledStep restart(WalkNode node, Runnable effect) {
    var event = new SimulatedStep.Restart(node.name());
    return withoutMessage(
        event, node, NO_LABEL, FREE, Kind.TIMER, Duration.ZERO, Level.NONE, effect);
  }

  /// Returns a step that concerns no message.
  static EnabledStep withoutMessage(
      SimulatedStep event,
      WalkNode node,
      String label,
      @Nullable WalkBudget budget,
      Kind kind,
      @Nullable Duration due,
      Level delays,
      Runnable effect) {
    return new EnabledStep(
        event, node, /* from= */ null, label, /* earlier= */ 0, budget, kind, due, delays, effect);
  }

  /// Whether this is one of the simulator's steps `Busy` and `StayBusy`.
  boolean makesBusy() {
    return event instanceof SimulatedStep.Local && delays != Level.NONE;
  }

  boolean isStayBusy() {
    return makesBusy() && delays == Level.ALL;
  }

  /// Returns the first word of the step's name, or an empty string for a user's step.
  String verb() {
    return switch (event) {
      case SimulatedStep.Deliver _ -> "Deliver";
      case SimulatedStep.Timeout _ -> "Timeout";
      case SimulatedStep.Crash _ -> "Crash";
      case SimulatedStep.Restart _ -> "Restart";
      case SimulatedStep.NetworkFault it -> it.fault().action();
      default -> "";
    };
  }

  /// Returns the step's kind, without its nodes and parameters.
  String action() {
    if (event instanceof SimulatedStep.Local it) {
      return ValueFormat.ofAction(it.event() instanceof Record ? it.event() : label);
    }
    return kind == Kind.FAULT ? verb() : verb() + " " + label;
  }

  /// Returns the step's name, such as `Deliver(a, b, Ping) #2`. Corpora and calls of `Fuzz.replay`
  /// store it, so its format must never change.
  String name() {
    if (event instanceof SimulatedStep.Local) {
      return label + " at " + node;
    }
    return "%s(%s%s%s)%s"
        .formatted(
            verb(),
            from == null ? "" : from + ", ",
            node,
            label.isEmpty() ? "" : ", " + label,
            earlier == 0 ? "" : " #" + (earlier + 1));
  }
}
