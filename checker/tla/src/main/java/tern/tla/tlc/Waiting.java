package tern.tla.tlc;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Waits for TLC in a way that a test's timeout can interrupt.
final class Waiting {
  private Waiting() {}

  /// Returns a future's result, or throws a [CompletionException] for its failure.
  ///
  /// @throws IllegalStateException if the thread is interrupted, even if the result has arrived
  static <T extends @Nullable Object> T resultOf(Future<T> future) {
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return future.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the wait for TLC was interrupted", e);
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    }
  }
}
