package tern.runtime.daemon;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tern.runtime.StopException;
import tern.runtime.wire.Frames;

/// The notes of one process, each with the time of the machine's monotonic clock, which its
/// processes share. They are not synced: they survive a kill, not a loss of power.
public final class NoteLog implements AutoCloseable {
  /// A note and its `System.nanoTime`.
  public record Line(long nanos, Note note) {}

  private final Path path;
  private final FileChannel file;

  NoteLog(Path home, String name) {
    path = directory(home).resolve(name + "." + System.nanoTime());
    try {
      file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new StopException("cannot write " + path, e);
    }
  }

  static Path directory(Path home) {
    return home.resolve("notes");
  }

  void add(Note note) {
    var frame = Frames.of(Line.class, new Line(System.nanoTime(), note));
    try {
      while (frame.hasRemaining()) {
        file.write(frame);
      }
    } catch (IOException e) {
      throw new StopException("cannot write " + path, e);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /// The notes of all processes of a run, in the order in which they were made.
  public static List<Line> merged(Path home) throws IOException {
    var all = new ArrayList<Line>();
    try (var files = Files.newDirectoryStream(directory(home))) {
      for (var one : files) {
        var in = ByteBuffer.wrap(Files.readAllBytes(one));
        for (var it = Frames.next(Line.class, in, Frames.LIMIT);
            it != null;
            it = Frames.next(Line.class, in, Frames.LIMIT)) {
          all.add(it);
        }
      }
    }
    all.sort(Comparator.comparingLong(Line::nanos));
    return all;
  }
}
