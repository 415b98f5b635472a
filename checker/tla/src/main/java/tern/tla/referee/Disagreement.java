package tern.tla.referee;

import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;
import tern.support.UserError;

/// Thrown if the evaluator and TLC have different answers.
public final class Disagreement extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// Creates the exception for an action or a formula, which is the `subject`.
  public Disagreement(@Nullable Value state, Object subject, Object ofEvaluator, Object ofTlc) {
    super(
        "Tern's evaluator and TLC differ on %s%s: the evaluator gives %s, and TLC gives %s"
            .formatted(subject, state == null ? "" : " in the state " + state, ofEvaluator, ofTlc));
  }

  /// Returns the error of a command or a test that cannot go on.
  public UserError asError() {
    return new UserError(doubt().text(), this);
  }

  /// Returns the doubt `evaluators-differ`.
  public Warning doubt() {
    var remedy = "; check the spec with TLC alone, and report this as a bug of Tern";
    return Warning.doubt(Doubt.EVALUATORS_DIFFER, getMessage() + remedy).lasting();
  }
}
