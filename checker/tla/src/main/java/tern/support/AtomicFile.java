package tern.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import tern.engine.store.DiskSync;

/// The new contents of a file, held in a temporary file in the same directory until [#publish]
/// replaces the original atomically. Until then the original is unchanged. The temporary file is
/// deleted on [#close], or when a signal ends the process.
public record AtomicFile(Path file, Path draft) implements AutoCloseable {

  /// Writes a draft for `file`, which must be a regular file or not exist yet.
  public static AtomicFile of(Path file, String text) throws IOException {
    var draft = new AtomicFile(file, Cleanup.temporaryFile(OutputFile.directory(file)));
    try {
      draft.write(text);
      return draft;
    } catch (IOException | RuntimeException | Error e) {
      draft.close();
      throw e;
    }
  }

  private void write(String text) throws IOException {
    if (Files.exists(file)) {
      keepPermissions();
    }
    try (var channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      // A Writer would reject an unpaired surrogate; getBytes replaces it.
      var bytes = ByteBuffer.wrap(text.getBytes(UTF_8));
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.force(true);
    }
  }

  private void keepPermissions() throws IOException {
    try {
      Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(file));
    } catch (UnsupportedOperationException ignored) {
      // The file system has no POSIX permissions.
    }
  }

  /// Replaces each file with its draft, and syncs its directory. A signal cannot end the process
  /// between two replacements.
  public static void publish(List<AtomicFile> drafts) throws IOException {
    publish(drafts, DiskSync.DISK);
  }

  static void publish(List<AtomicFile> drafts, DiskSync sync) throws IOException {
    Cleanup.uninterrupted(() -> {
      for (var it : drafts) {
        Files.move(it.draft, it.file, StandardCopyOption.ATOMIC_MOVE);
      }
    });
    for (var it : drafts) {
      sync.forceName(it.file);
    }
  }

  @Override
  public void close() {
    Cleanup.delete(draft);
  }
}
