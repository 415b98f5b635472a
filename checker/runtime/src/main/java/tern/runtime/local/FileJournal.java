package tern.runtime.local;

import io.vavr.collection.Vector;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tern.runtime.Journal;
import tern.runtime.JournalRecord;
import tern.runtime.JournalRecord.Checkpoint;
import tern.runtime.StopException;

/// A [Journal] in one locked file. A background thread writes all queued records with a single
/// sync.
public final class FileJournal implements Journal, AutoCloseable {
  private final RecordFile<JournalRecord> file;
  private final Path path;
  private final Runnable wake;
  private final BlockingQueue<JournalRecord> waiting = new LinkedBlockingQueue<>();
  private final AtomicInteger saved = new AtomicInteger();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final Thread writer;
  private volatile @Nullable RuntimeException failure;

  /// Locks the journal and starts its writer thread.
  ///
  /// @param wake is called from the writer thread when records have become durable or a write has
  ///   failed
  /// @throws StopException if the file cannot be opened or another process holds it
  public FileJournal(Path path, Disk disk, Runnable wake) {
    this.path = path;
    this.wake = wake;
    file = new RecordFile<>(path, JournalRecord.class, disk);
    writer = Thread.ofPlatform().daemon().name("journal").start(this::write);
  }

  @Override
  public Vector<JournalRecord> read() {
    return file.read();
  }

  @Override
  public void append(JournalRecord record) {
    waiting.add(record);
  }

  @Override
  public int saved() {
    var failed = failure;
    if (failed != null) {
      throw failed;
    }
    if (ended.isDone() && failure == null) {
      throw new StopException("the journal's writer thread has stopped");
    }
    return saved.getAndSet(0);
  }

  private void write() {
    try {
      while (true) {
        var batch = new ArrayList<>(List.of(waiting.take()));
        waiting.drainTo(batch);
        int checkpoint = Vector.ofAll(batch).lastIndexWhere(Checkpoint.class::isInstance);
        if (checkpoint < 0) {
          file.append(batch);
        } else {
          file.replace(batch.subList(checkpoint, batch.size()));
        }
        saved.addAndGet(batch.size());
        wake.run();
      }
    } catch (InterruptedException _) {
      // The journal is being closed.
    } catch (RuntimeException e) {
      failure = e;
    } catch (OutOfMemoryError _) {
      failure =
          new StopException(
              "cannot write " + path + ": out of memory; restart with a larger heap (-Xmx)");
    } finally {
      ended.complete(true);
      wake.run();
    }
  }

  /// Stops the writer and releases the file. Records that are not yet durable may be lost, as in a
  /// crash.
  @Override
  public void close() {
    writer.interrupt();
    ended.join();
    file.close();
  }
}
