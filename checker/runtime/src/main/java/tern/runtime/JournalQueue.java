package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.Step;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Segments;
import tern.runtime.JournalRecord.Checkpoint;
import tern.runtime.JournalRecord.Logged;
import tern.runtime.wire.Bytes;

/// A node's side of its journal: what is not durable yet, what the storage learns when it is, and
/// when to trim.
final class JournalQueue {
  /// The journal is trimmed when it has grown by this many bytes, and by four checkpoints.
  private static final long GROWTH = 1 << 20;

  /// What a record or a directory is taken to need, without contents.
  private static final int OVERHEAD = 64;

  private record Pending(JournalRecord record, Runnable then) {}

  private final NodeState shared;
  private final Queue<Pending> pending = new ArrayDeque<>();
  private int saved;
  private long room;
  private boolean due = true;

  JournalQueue(NodeState shared) {
    this.shared = shared;
  }

  /// Restores the rank and its storage from the records of a predecessor.
  static NodeState recover(Rules first, Rank rank, Vector<JournalRecord> records, Storage storage) {
    if (!(records.head() instanceof Checkpoint start) || !start.rank().equals(rank)) {
      throw new StopException("the journal does not begin with a checkpoint of " + Names.of(rank));
    }
    var rules = TreeChanges.rules(first, start.parent());
    var m = Mds.recovered(rules, rank, start.incarnation(), start.entries());
    var shared =
        new NodeState(
            rules,
            m.withDurableError(start.error().getOrNull())
                .withAskedToStop(start.askedToStop())
                .withExportQueue(m.exportQueue().withMaxSize(start.maxSize())),
            storage);
    shared.life = start.life() + 1;
    shared.treeVersion = start.treeVersion();
    start.contents().forEach(storage::unpack);
    for (var record : records.tail()) {
      if (record instanceof Logged logged) {
        shared.mds = Step.begin(rules, shared.mds).replay(logged.entry()).mds();
      }
      store(shared, record);
    }
    return shared;
  }

  private static void store(NodeState shared, JournalRecord record) {
    if (record instanceof JournalRecord.Update(var dir, var update)) {
      shared.storage.apply(dir, update);
    } else if (record instanceof Logged logged) {
      logged.contents().forEach(shared.storage::unpack);
      shared.storage.retain(shared.mds.durable()::containsKey);
    }
  }

  void submit(JournalRecord record, Runnable then) {
    pending.add(new Pending(record, then));
    if (isWritten(record)) {
      shared.records.add(record);
    }
    room =
        switch (record) {
          case JournalRecord.Update update -> room - OVERHEAD - update.update().size();
          case Logged logged -> room - size(logged.contents());
          case Checkpoint all ->
              Math.max(GROWTH, 4 * (size(all.contents()) + (long) OVERHEAD * all.parent().size()));
        };
  }

  private static long size(TreeMap<Dir, Bytes> contents) {
    return contents.foldLeft((long) OVERHEAD, (sum, dir) -> sum + OVERHEAD + dir._2.size());
  }

  /// `ExportGo` only waits for what is before it.
  private static boolean isWritten(JournalRecord record) {
    return !(record instanceof Logged(Entry.ExportGo _, _));
  }

  void saved(int records) {
    saved += records;
  }

  /// The oldest record if it is durable, else null.
  @Nullable JournalRecord durable() {
    var head = pending.peek();
    return head != null && (saved > 0 || !isWritten(head.record())) ? head.record() : null;
  }

  /// Ends the wait for that record; the kernel has taken its step, if it has one.
  void commit() {
    var head = pending.remove();
    saved -= isWritten(head.record()) ? 1 : 0;
    store(shared, head.record());
    head.then().run();
  }

  /// Commits up to the next entry of the kernel, and trims if it is time. The storage equals the
  /// journal only when nothing is pending. A checkpoint that can wait stays out of a migration.
  void advance() {
    while (durable() != null && !(durable() instanceof Logged)) {
      commit();
    }
    var m = shared.mds;
    due |= room < (m.exports().isEmpty() && m.imports().isEmpty() ? 0 : -16 * GROWTH);
    if (due && pending.isEmpty()) {
      due = false;
      submit(
          new Checkpoint(
              m.rank(),
              shared.life,
              m.incarnation(),
              shared.treeVersion,
              shared.rules.tree().parent(),
              Segments.head(m),
              Option.ofOptional(Optional.ofNullable(m.durableError())),
              m.askedToStop(),
              m.exportQueue().maxSize(),
              shared.storage.pack(_ -> true)),
          () -> {});
    }
  }

  /// Something has changed that only a checkpoint records.
  void demandCheckpoint() {
    due = true;
  }

  boolean awaitsCheckpoint() {
    return due || (pending.peek() instanceof Pending(Checkpoint _, _));
  }

  boolean isIdle() {
    return !due && pending.isEmpty();
  }
}
