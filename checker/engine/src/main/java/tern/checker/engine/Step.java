package tern.checker.engine;

/// A step of a trace: an event and the state after it.
public record Step<S, E>(E event, S next) {
  public Step {
    StepCreationHook.reportStep(event, next);
  }
}
