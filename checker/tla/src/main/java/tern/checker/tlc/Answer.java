package tern.checker.tlc;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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

  /// Waits for the result and returns it.
  ///
  /// @throws TlcException if TLC cannot evaluate the request, or has exited
  public T await() {
    try {
      return decoder.apply(bytes.join());
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof TlcException cause) {
        throw cause;
      }
      throw failure;
    }
  }
}
