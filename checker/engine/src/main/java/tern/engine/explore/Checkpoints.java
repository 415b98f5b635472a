package tern.engine.explore;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.engine.moves.IdTables;
import tern.engine.moves.TransitionCache;
import tern.engine.store.AppendOnlyTable;
import tern.engine.store.CheckpointException;
import tern.engine.store.CheckpointFile;
import tern.engine.store.VectorTree;
import tern.engine.system.Encoding;
import tern.engine.text.Text;

/// Saves an exploration to a [CheckpointFile], periodically and on request. Pass an instance to
/// [Explorer#explore]; it serves one exploration.
///
/// Each checkpoint is a snapshot taken between two batches of states. It is written in the
/// background, which is safe because the explorer's tables are append-only.
///
/// If the first checkpoint cannot be written, the exploration throws a [CheckpointException]. A
/// later failure only causes a warning: the previous checkpoint remains valid, and the next one is
/// tried after the interval.
public final class Checkpoints<N, M, E> {
  /// The index of the table of states in the result of [#tablesOf].
  private static final int STATES_TABLE = 0;

  private final CheckpointFile file;
  private final Encoding<N, M, E> encoding;
  private final long intervalNanos;
  private final Consumer<String> warnings;

  // The parts of the exploration that are saved. They are unknown until it begins.
  private List<AppendOnlyTable> tables = List.of();
  private @Nullable ExplorationTotals totals;

  /// The summary of the last commit.
  private CheckpointSummary saved = CheckpointSummary.none(List.of());

  // The following fields are guarded by `this`.

  /// The numbers of background writes that have begun, and of writes that have ended.
  private long writesBegun;

  private long writesEnded;

  /// The value that `writesEnded` must reach before [#saveNow] returns.
  private long writesWanted;

  /// Whether the exploration is running.
  private boolean running;

  /// The value of [System#nanoTime] at which the next checkpoint is due.
  private long nextDueNanos;

  /// Creates the checkpoint writer for one exploration.
  ///
  /// @param file the file to write to; if it already has commits, the exploration resumes from them
  /// @param encoding converts node values, messages and events to bytes and back
  /// @param interval the time between two checkpoints
  /// @param warnings receives a one-line message for each checkpoint that could not be written
  public Checkpoints(
      CheckpointFile file,
      Encoding<N, M, E> encoding,
      Duration interval,
      Consumer<String> warnings) {
    this.file = file;
    this.encoding = encoding;
    this.intervalNanos = interval.toNanos();
    this.warnings = warnings;
  }

  /// Returns the number of states in the last saved checkpoint, or 0 before the file has been read.
  public synchronized int states() {
    return saved.sizes().length == 0 ? 0 : saved.sizes()[STATES_TABLE];
  }

  /// Returns the size of the checkpoint file in bytes.
  public long bytes() {
    return file.length();
  }

  // Methods that the exploration calls.

  /// Restores the graph and the cache from the file, or writes the first commit if the file is new.
  /// Called before the exploration starts.
  <S> void begin(StateGraph<S, E> graph, TransitionCache<S, N, M, E> cache) {
    tables = tablesOf(graph, cache.tree, cache.ids);
    totals = graph.totals();
    saved = CheckpointSummary.none(tables);
    if (file.commits() > 0) {
      restore(graph.totals());
      graph.markResumed();
    } else {
      saveFirst(graph.totals());
    }
    synchronized (this) {
      running = true;
      nextDueNanos = System.nanoTime() + intervalNanos;
    }
  }

  /// Returns the tables to save, in the order of the file. An entry may refer only to entries of
  /// later tables. Cached moves are not saved; they are recomputed on demand.
  private List<AppendOnlyTable> tablesOf(
      StateGraph<?, E> graph, VectorTree tree, IdTables<N, M, E> ids) {
    var all = new ArrayList<AppendOnlyTable>();
    all.add(new SavedStates(graph));
    for (int inner = VectorTree.ROOT + 1; inner < tree.innerCells(); inner++) {
      all.add(new SavedPairs(tree.table(inner)));
    }
    all.add(ids.contents.savedTable());
    all.add(ids.budgets.savedTable());
    ids.values.forEach(each -> all.add(new SavedValues<>(each, encoding::ofNode, encoding::node)));
    all.add(new SavedValues<>(ids.messages, encoding::ofMessage, encoding::message));
    all.add(new SavedValues<>(ids.events, encoding::ofEvent, encoding::event));
    return all;
  }

  private void restore(ExplorationTotals totals) {
    try {
      var in = file.readCommits();
      var read = saved;
      for (int i = 0; i < file.commits(); i++) {
        read = CheckpointSummary.read(read, tables, totals, in);
      }
      saved = read;
    } catch (IOException | RuntimeException e) {
      throw new CheckpointException(file.path() + " cannot be decoded: " + e.getMessage(), e);
    }
  }

  private void saveFirst(ExplorationTotals totals) {
    var first = CheckpointSummary.of(tables, totals);
    try {
      commit(first);
    } catch (IOException e) {
      file.delete();
      throw new CheckpointException(
          "cannot write " + file.path() + ": " + CheckpointFile.reason(e), e);
    }
  }

  /// Starts writing a checkpoint in the background if one is due. The exploration calls this after
  /// it has merged a [Chunk] of states into the graph, and before it merges the next.
  void afterChunk() {
    CheckpointSummary snapshot;
    synchronized (this) {
      boolean due = writesWanted > writesBegun || System.nanoTime() - nextDueNanos >= 0;
      boolean isWriting = writesBegun > writesEnded;
      if (!due || isWriting || totals == null) {
        return;
      }
      snapshot = CheckpointSummary.of(tables, totals);
      writesBegun++;
    }
    Thread.ofPlatform().daemon().name("checkpoint").start(() -> save(snapshot));
  }

  /// Waits for a running write, saves a final checkpoint, and closes the file.
  ///
  /// @param succeeded false if the exploration has thrown; nothing is saved then
  void end(boolean succeeded) {
    synchronized (this) {
      awaitWrite(writesBegun);
    }
    if (succeeded && totals != null) {
      save(CheckpointSummary.of(tables, totals));
    }
    close();
  }

  private synchronized void close() {
    running = false;
    tables = List.of(); // release the tables, which may fill the heap
    file.close();
    notifyAll();
  }

  // Writing a checkpoint.

  private void save(CheckpointSummary snapshot) {
    try {
      if (!snapshot.isSame(saved)) {
        commit(snapshot);
      }
    } catch (IOException e) {
      fail(CheckpointFile.reason(e));
    } catch (OutOfMemoryError ignored) {
      fail("out of memory");
    } finally {
      synchronized (this) {
        writesEnded++;
        nextDueNanos = System.nanoTime() + intervalNanos;
        notifyAll();
      }
    }
  }

  private void commit(CheckpointSummary snapshot) throws IOException {
    file.commit(out -> snapshot.write(saved, tables, out));
    synchronized (this) {
      saved = snapshot;
    }
  }

  private void fail(String reason) {
    file.rollBack();
    warnings.accept(
        Text.format(
            "cannot write %s: %s; the last saved checkpoint has %,d states",
            file.path(), reason, states()));
  }

  // Methods that other threads call.

  /// Saves a checkpoint and waits until it is written. Does nothing unless an exploration is
  /// running.
  public synchronized void saveNow() {
    if (running) {
      writesWanted = writesBegun + 1;
      awaitWrite(writesWanted);
    }
  }

  /// Waits until the write with this number, counted from 1, has ended. Gives up if the exploration
  /// ends before that write has begun.
  private synchronized void awaitWrite(long number) {
    try {
      while (writesEnded < number && (running || writesBegun >= number)) {
        wait();
      }
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
  }
}
