package org.example;

import static tern.harness.Property.always;

import java.util.List;
import java.util.Optional;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// A clock that ticks three times by `period`. A tick may elect a leader.
public record Ticker(long period) implements StateMachine<Ticker.State, Ticker.Tick> {
  /// The time in two units, and the leader.
  public record State(long millis, double seconds, Optional<String> leader) {}

  /// The only action.
  public record Tick(long by) {}

  @Override
  public State initial() {
    return new State(0, 0, Optional.empty());
  }

  @Override
  public List<Step<State, Tick>> steps(State now) {
    long next = now.millis() + period;
    return next > 3 * period
        ? List.of()
        : List.of(
            new Step<>(new Tick(period), new State(next, next / 1000.0, now.leader())),
            new Step<>(new Tick(period), new State(next, next / 1000.0, Optional.of("a"))));
  }

  @Override
  public List<Property<State>> properties() {
    return List.of(
        always("Led", state -> state.millis() < 2 * period || state.leader().isPresent()));
  }
}
