package org.example;

import java.util.List;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// A mailbox for one letter. Its spec reads under a quantifier, and posts without an action.
///
/// @param hasty whether the class discards a letter instead of reading it
public record Mailbox(boolean hasty) implements StateMachine<Mailbox.State, Mailbox.Event> {
  public record State(List<Integer> letters) {}

  public sealed interface Event {
    record Next() implements Event {}

    record Read(int i) implements Event {}

    record Discard() implements Event {}
  }

  @Override
  public State initial() {
    return new State(List.of());
  }

  @Override
  public List<Step<State, Event>> steps(State now) {
    return List.of(
        now.letters().isEmpty()
            ? new Step<>(new Event.Next(), new State(List.of(7)))
            : new Step<>(hasty ? new Event.Discard() : new Event.Read(1), initial()));
  }
}
