package org.example;

import static tern.harness.Property.always;

import java.util.List;
import java.util.stream.IntStream;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A clock that starts at any hour and ticks until it reaches `hours`. TLA+: `HourClock.tla`.
public record HourClock(int hours) implements StateMachine<HourClock.State, HourClock.Event> {
  /// The hour shown, and whether the clock has ticked.
  public record State(int hour, boolean ticked) {}

  /// The actions of the spec.
  public sealed interface Event {
    record Tick() implements Event {}
  }

  @Override
  public State initial() {
    return initialStates().getFirst();
  }

  @Override
  public List<State> initialStates() {
    return IntStream.rangeClosed(1, hours).mapToObj(hour -> new State(hour, false)).toList();
  }

  @Override
  public List<Step<State, Event>> steps(State now) {
    return now.hour() == hours
        ? List.of()
        : List.of(new Step<>(new Event.Tick(), new State(now.hour() + 1, true)));
  }

  @Override
  public List<Property<State>> properties() {
    return List.of(always("Early", state -> !state.ticked() || state.hour() < 4));
  }
}
