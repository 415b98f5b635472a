package tern.support;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/// A wrapper for standard output that remembers a write error, which a [PrintStream] would swallow.
public final class CheckedOutput extends FilterOutputStream {
  private static final String NO_READER = "Broken pipe";

  private volatile @Nullable String failure;

  public CheckedOutput(OutputStream out) {
    super(out);
  }

  /// Wraps standard output, installs the wrapper as `System.out`, and returns it.
  public static CheckedOutput install() {
    var output = new CheckedOutput(new FileOutputStream(FileDescriptor.out));
    System.setOut(new PrintStream(output, /* autoFlush= */ false, System.out.charset()));
    return output;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    try {
      out.write(bytes, from, length);
    } catch (IOException e) {
      failure = String.valueOf(e.getMessage());
      throw e;
    }
  }

  /// Returns the reason why a write failed, or null if none did. A pipe that the reader has closed,
  /// as `head` does, is not a failure.
  public @Nullable String failure() {
    return NO_READER.equals(failure) ? null : failure;
  }

  /// Whether a write failed because the reader has closed the pipe.
  public static boolean isReaderGone(IOException e) {
    return NO_READER.equals(e.getMessage());
  }
}
