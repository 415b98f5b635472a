package tern.tla.tlc;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;

/// A behaviour of the spec that TLC reports as a counterexample.
///
/// @param steps the steps in order; the first is [ActionCall#INIT] with an initial state
/// @param loop the loop that an infinite behaviour repeats forever; null if the behaviour is finite
public record Behaviour(List<TraceStep> steps, @Nullable Loop loop) {
  /// The empty behaviour, for a failure that has no counterexample.
  public static final Behaviour NONE = new Behaviour(List.of(), null);

  /// The step from the last state of an infinite behaviour back to an earlier state.
  ///
  /// @param backTo the index of that earlier state in the behaviour's `steps`, counted from 0
  /// @param action the action that leads back; [ActionCall#STUTTER] if the last state repeats
  public record Loop(int backTo, ActionCall action) {}

  public Behaviour {
    steps = List.copyOf(steps);
  }
}
