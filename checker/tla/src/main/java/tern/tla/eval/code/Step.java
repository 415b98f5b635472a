package tern.tla.eval.code;

/// The rest of an action. It extends the step in the thread's [Frame] in each possible way, and
/// then leaves the frame as it was.
public abstract class Step {
  Step() {}

  /// Runs the rest of the action, and returns whether it has found a successor.
  public abstract boolean run(Env env);
}
