package tern.harness;

import tern.engine.actors.ActorEventText;
import tern.engine.actors.StableText;
import tern.engine.report.ValueFormat;

/// The label of a step of an [ActorSystem]. Its text, such as `server receives Ask from client1`,
/// is the step's name in [Fuzz#replay]. Diagrams add the names of a record's components.
public sealed interface ActorEvent {
  /// Returns the actor that takes the step, or that a fault strikes.
  Address actor();

  /// Returns the name of the step's action, as [Fairness] and statistics use it. The default is the
  /// name of the record.
  default String action() {
    return getClass().getSimpleName();
  }

  /// A step that an actor takes of its own accord. Its action has the name of `label`.
  ///
  /// @param label the value that was passed to [Actor.Steps#add]
  record Own(Address actor, Object label) implements ActorEvent {
    @Override
    public String action() {
      return ValueFormat.ofAction(label);
    }

    @Override
    public String toString() {
      return ActorEventText.of(this, StableText::name);
    }
  }

  /// The delivery of a message. For a record, enum constant or string named `Ask`, the action is
  /// `ReceiveAsk`. For a message of another type, it is `Receive`.
  record Receive(Address actor, Address from, Object message) implements ActorEvent {
    @Override
    public String action() {
      boolean named =
          message instanceof Record || message instanceof Enum || message instanceof String;
      return "Receive" + (named ? ValueFormat.ofAction(message) : "");
    }

    @Override
    public String toString() {
      return ActorEventText.of(this, StableText::name);
    }
  }

  /// The expiry of a timer.
  record Timeout(Address actor, String timer) implements ActorEvent {
    @Override
    public String toString() {
      return actor + ": timeout " + timer;
    }
  }

  /// A crash; see [Actors#crashes] and [Actors#restarts].
  record Crash(Address actor, boolean restarts) implements ActorEvent {
    @Override
    public String toString() {
      return actor + (restarts ? " crashes" : " crashes for good");
    }
  }

  /// The restart after a crash.
  record Restart(Address actor) implements ActorEvent {
    @Override
    public String toString() {
      return actor + " restarts";
    }
  }

  /// The loss of a message, in the network or at an actor that has yet to restart.
  record Lose(Address actor, Address from, Object message) implements ActorEvent {
    @Override
    public String toString() {
      return ActorEventText.of(this, StableText::name);
    }
  }

  /// The duplication of a message in the network.
  record Duplicate(Address actor, Address from, Object message) implements ActorEvent {
    @Override
    public String toString() {
      return ActorEventText.of(this, StableText::name);
    }
  }
}
