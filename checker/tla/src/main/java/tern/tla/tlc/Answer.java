package tern.tla.tlc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import tern.checker.value.ByteReader;

/// The pending result of a request to a [SpecService]. The reply is decoded on the thread that
/// calls [#await].
public final class Answer<T> {
  private final CompletableFuture<ByteReader> bytes;
  private final Function<ByteReader, T> decoder;

  Answer(CompletableFuture<ByteReader> bytes, Function<ByteReader, T> decoder) {
    this.bytes = bytes;
    this.decoder = decoder;
  }

  /// Waits for a limited time, and returns whether the result has arrived without a fault.
  boolean succeedsWithin(Duration time) {
    try {
      var _ = bytes.get(time.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  /// Whether the result or an error has arrived.
  boolean isDone() {
    return bytes.isDone();
  }

  /// Waits for the result and returns it.
  ///
  /// @throws TlcException if TLC cannot evaluate the request, or has exited
  /// @throws IllegalStateException if the thread is interrupted
  public T await() {
    try {
      return decoder.apply(Waiting.resultOf(bytes));
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof TlcException cause) {
        throw cause;
      }
      throw failure;
    }
  }
}
