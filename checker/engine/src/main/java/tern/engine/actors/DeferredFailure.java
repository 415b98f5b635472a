package tern.engine.actors;

import org.jspecify.annotations.Nullable;

/// An exception that a handler has thrown after spending from a budget. It counts only in a state
/// in which the budget is not empty, and a handler does not see budgets. So the exception becomes a
/// note to the actor itself, which fails the step if that is taken.
///
/// Two failures are equal if their descriptions are.
public final class DeferredFailure {
  private final String description;

  /// Transient, since a search would otherwise have to test equal states that differ in it.
  private final transient Throwable thrown;

  DeferredFailure(String description, Throwable thrown) {
    this.description = description;
    this.thrown = thrown;
  }

  public Throwable thrown() {
    return thrown;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof DeferredFailure it && description.equals(it.description);
  }

  @Override
  public int hashCode() {
    return description.hashCode();
  }

  @Override
  public String toString() {
    return description;
  }

  /// Throws the exception. The result type lets a caller write `throw failure.rethrow()`.
  public RuntimeException rethrow() {
    if (thrown instanceof Error error) {
      throw error;
    }
    throw (RuntimeException) thrown;
  }
}
