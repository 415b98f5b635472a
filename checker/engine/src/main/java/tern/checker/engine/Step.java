package tern.checker.engine;

import tern.engine.usercode.StepCreationHook;

/// A step of a trace: an event and the state after it.
public record Step<S, E>(E event, S next) {
  public Step {
    StepCreationHook.reportStep(event, next);
  }
}
