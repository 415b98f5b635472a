package tern.tla.eval.value;

/// Thrown when the evaluator cannot be sure of a result. TLC must then evaluate the formula in this
/// state, and words any error.
public final class Undefined extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// Creates an exception without a stack trace, since a search may throw one in every state.
  ///
  /// @param reason the cause as a noun phrase, such as `RandomElement` or `an empty CHOOSE`
  public Undefined(String reason) {
    super(reason, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
  }
}
