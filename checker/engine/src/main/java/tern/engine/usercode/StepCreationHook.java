package tern.engine.usercode;

import org.jspecify.annotations.Nullable;

/// Tells a `Guard` about each `Step`, `Move` and `Effect` at the moment when a protocol creates it.
/// A protocol that reuses one collection for several steps can be detected only then: by the time
/// that it returns, the collection has its final content.
public final class StepCreationHook {
  private static final ThreadLocal<@Nullable Listener> LISTENER = new ThreadLocal<>();

  /// A receiver of the values that a protocol puts into its steps.
  public interface Listener {
    /// Receives a step's event and next state, or null and the message of an effect.
    void created(@Nullable Object event, @Nullable Object value);
  }

  private StepCreationHook() {}

  /// Sets the current thread's listener, and returns the previous one.
  public static @Nullable Listener listen(@Nullable Listener listener) {
    var previous = LISTENER.get();
    LISTENER.set(listener);
    return previous;
  }

  /// Reports the creation of a `Step` or a `Move`.
  public static void reportStep(@Nullable Object event, @Nullable Object next) {
    report(event, next);
  }

  /// Reports the creation of an `Effect` that holds a message or a note.
  public static void reportEffect(@Nullable Object content) {
    report(/* event= */ null, content);
  }

  private static void report(@Nullable Object event, @Nullable Object value) {
    var listener = LISTENER.get();
    if (listener != null) {
      listener.created(event, value);
    }
  }
}
