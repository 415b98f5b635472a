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

/// The step log of one process. Each [StepLogEntry] has a timestamp from the machine's monotonic
/// clock, which all processes share. The log is not synced, so it survives a kill but not a power
/// loss.
public final class StepLog implements AutoCloseable {
  /// A log entry with its `System.nanoTime` timestamp.
  public record Line(long nanos, StepLogEntry note) {}

  private final Path path;
  private final FileChannel file;

  StepLog(Path home, String name) {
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

  void add(StepLogEntry note) {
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

  /// Returns the log entries of all processes of a run, sorted by timestamp.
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
