package tern.checker.cli.traces;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/// A stream whose beginning can be read again, even if it comes from a pipe.
final class RewindableInput extends BufferedInputStream {
  private static final int MAX_BYTES = 256 << 20;

  /// Begins to keep the bytes that are read, up to [#MAX_BYTES] or a sixteenth of the heap.
  RewindableInput(InputStream in) {
    super(in);
    mark((int) Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 16));
  }

  /// Keeps no further bytes.
  void forget() {
    mark(0);
  }

  /// Returns to the first byte, once. Returns false if too much has been read.
  boolean rewind() {
    try {
      reset();
      forget();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /// Does nothing, since a parser closes its input at the end. The owner closes the source.
  @Override
  public void close() {}
}
