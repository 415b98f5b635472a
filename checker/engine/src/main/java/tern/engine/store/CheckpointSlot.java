package tern.engine.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// One of the two entries in the header of a [CheckpointFile]. It describes one commit.
///
/// @param end the file offset at which the commit ends
/// @param number the commit's sequence number, from 1
/// @param sum the checksum of all commits up to and including this one
record CheckpointSlot(long end, int number, int sum) {
  /// The size of a slot in bytes.
  static final int SIZE = Long.BYTES + 3 * Integer.BYTES;

  /// The placeholder for a header entry that describes no commit.
  static final CheckpointSlot NONE =
      new CheckpointSlot(/* end= */ 0, /* number= */ 0, /* sum= */ 0);

  private static final int BUFFER_BYTES = 1 << 16;

  /// Reads a header entry from a buffer. Returns [#NONE] if the entry was never written or is
  /// damaged.
  static CheckpointSlot read(ByteBuffer from) {
    if (from.remaining() < SIZE) {
      return NONE;
    }
    var slot = new CheckpointSlot(from.getLong(), from.getInt(), from.getInt());
    return from.getInt() == slot.ownSum() && slot.number > 0 ? slot : NONE;
  }

  ByteBuffer toBytes() {
    return fields().putInt(ownSum()).flip();
  }

  private ByteBuffer fields() {
    return ByteBuffer.allocate(SIZE).putLong(end).putInt(number).putInt(sum);
  }

  private int ownSum() {
    var own = new CRC32C();
    own.update(fields().flip());
    return (int) own.getValue();
  }

  /// Returns the checksum of a range of a file, or null if the file ends before `end`.
  static @Nullable CRC32C checksumOf(FileChannel channel, long from, long end) throws IOException {
    var sum = new CRC32C();
    var buffer = ByteBuffer.allocate(BUFFER_BYTES);
    for (long at = from; at < end; ) {
      int read = channel.read(buffer.clear().limit((int) Math.min(BUFFER_BYTES, end - at)), at);
      if (read < 0) {
        return null;
      }
      sum.update(buffer.flip());
      at += read;
    }
    return sum;
  }
}
