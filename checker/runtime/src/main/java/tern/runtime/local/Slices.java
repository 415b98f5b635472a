package tern.runtime.local;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/// Reads and writes large buffers in slices. For each call on a channel, the JDK allocates native
/// memory for all the remaining bytes of the buffer, however few of them the channel takes.
final class Slices {
  private static final int SIZE = 1 << 18;

  private Slices() {}

  /// Writes as much as the channel takes. Returns whether that was everything.
  static boolean write(WritableByteChannel channel, ByteBuffer bytes) throws IOException {
    int count = 1;
    while (bytes.hasRemaining() && count > 0) {
      count = channel.write(slice(bytes));
      bytes.position(bytes.position() + count);
    }
    return !bytes.hasRemaining();
  }

  /// Reads up to one slice. Returns the number of bytes, or -1 at the end of the stream.
  static int read(ReadableByteChannel channel, ByteBuffer bytes) throws IOException {
    int count = channel.read(slice(bytes));
    bytes.position(bytes.position() + Math.max(0, count));
    return count;
  }

  private static ByteBuffer slice(ByteBuffer bytes) {
    return bytes.slice(bytes.position(), Math.min(bytes.remaining(), SIZE));
  }
}
