package tern.spark;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.fs.permission.FsPermission;

/// The local file system under the scheme `small`, with room for the contents of a few files.
public final class SmallDisk extends RawLocalFileSystem {
  /// The number of further files that can be written. Later ones stay empty.
  static final AtomicInteger ROOM = new AtomicInteger();

  @Override
  public URI getUri() {
    return URI.create("small:///");
  }

  @Override
  protected OutputStream createOutputStreamWithMode(
      Path file, boolean append, FsPermission permission) throws IOException {
    var out = super.createOutputStreamWithMode(file, append, permission);
    if (ROOM.getAndDecrement() > 0) {
      return out;
    }
    return new FilterOutputStream(out) {
      @Override
      public void write(int b) throws IOException {
        throw new IOException("No space left on device");
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        write(0);
      }
    };
  }
}
