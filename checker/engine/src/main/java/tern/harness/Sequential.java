package tern.harness;

import org.jspecify.annotations.Nullable;

/// The sequential model of a concurrent object: its behaviour when operations run one at a time. A
/// [History] is checked against such a model. [Register] is an example.
///
/// @param <S> the object's state, an immutable value with `equals` and `hashCode`
/// @param <O> an operation with its arguments, also a value
/// @param <R> the result of an operation
public interface Sequential<S extends @Nullable Object, O, R extends @Nullable Object> {
  /// The state after an operation, and the operation's result.
  record Next<S extends @Nullable Object, R extends @Nullable Object>(S state, R result) {}

  /// Returns the state before the first operation.
  S initial();

  /// Applies an operation to a state. This method must be pure: it changes neither its arguments
  /// nor the model. Results are compared by `equals`, and arrays by their content.
  Next<S, R> apply(S state, O operation);

  /// Returns the key of the independent object that an operation concerns, as in a key-value store
  /// (default: one key for all operations). Each key has a state of its own, which begins as
  /// [#initial], and is checked separately. That is much faster than one state for all keys.
  default Object key(O operation) {
    return "";
  }
}
