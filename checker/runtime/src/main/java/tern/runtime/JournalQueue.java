package tern.runtime;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.Step;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Segments;
import tern.runtime.JournalRecord.Checkpoint;
import tern.runtime.JournalRecord.Logged;

/// A node's bookkeeping for its journal. It tracks the records that are not durable yet, applies
/// them to the storage once they are, and decides when to write a checkpoint.
final class JournalQueue {
  /// A checkpoint is due when the journal has grown by this many bytes, or by four times the last
  /// checkpoint's size if that is more. Recovery reads the whole journal into memory, so the growth
  /// is also limited to the storage's capacity, and to an eighth of the heap.
  private static final long GROWTH = 1 << 20;

  /// The number of bytes by which a migration may delay a checkpoint.
  private static final long MIGRATION_ALLOWANCE = 16 * GROWTH;

  /// A record that has been submitted, but not yet applied to the storage.
  ///
  /// @param growth the bytes of storage that are reserved for the record
  /// @param then the action to run once the record is applied
  private record Pending(JournalRecord record, long growth, Runnable then) {}

  private final NodeState shared;
  private final Queue<Pending> pending = new ArrayDeque<>();

  /// The number of pending records that the host has reported as durable.
  private int durableRecords;

  /// The number of bytes by which the journal may grow until a checkpoint is due.
  private long room;

  private boolean isCheckpointDue = true;

  JournalQueue(NodeState shared) {
    this.shared = shared;
  }

  /// Restores a rank and its storage from the journal records of the previous process.
  static NodeState recover(Rules first, Rank rank, Vector<JournalRecord> records, Storage storage) {
    if (!(records.head() instanceof Checkpoint start)) {
      throw new StopException("the journal does not begin with a checkpoint of " + Names.of(rank));
    }
    if (!start.rank().equals(rank)) {
      throw new StopException(
          "%s has the journal of %s; restore the right journal"
              .formatted(Names.of(rank), Names.of(start.rank())));
    }
    long identity = storage.identity();
    boolean isStorageRecorded = start.lineage().storage() != Lineage.NONE.storage();
    if (isStorageRecorded && start.lineage().storage() != identity) {
      throw new StopException(
          Names.of(rank)
              + " has lost the store that it wrote its data back to, or has another cluster's;"
              + " restore the right store");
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
    shared.lineage = start.lineage().opened(shared.life, identity).grown(records.size() - 1);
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

  /// Queues a record for the journal. `then` runs once the record is durable and applied.
  void submit(JournalRecord record, Runnable then) {
    pending.add(new Pending(record, shared.space.submitted(record), then));
    if (isWritten(record)) {
      shared.records.add(record);
    }
    room =
        switch (record) {
          case JournalRecord.Update update ->
              room - SizeAccounting.OVERHEAD - update.update().size();
          case Logged logged ->
              room - SizeAccounting.OVERHEAD - SizeAccounting.size(logged.contents());
          case Checkpoint checkpoint -> roomAfter(checkpoint);
        };
  }

  /// Returns the number of bytes by which the journal may grow after a checkpoint; see [#GROWTH].
  private long roomAfter(Checkpoint checkpoint) {
    long size =
        SizeAccounting.size(checkpoint.contents())
            + (long) SizeAccounting.OVERHEAD * checkpoint.parent().size();
    long limit = Math.min(shared.space.capacity(), Runtime.getRuntime().maxMemory() / 8);
    return Math.max(GROWTH, Math.min(4 * size, limit));
  }

  /// Whether a record is written to disk. Only an `ExportGo` entry is not: an exporter submits it
  /// merely to learn when all earlier records are durable.
  private static boolean isWritten(JournalRecord record) {
    return !(record instanceof Logged(Entry.ExportGo _, _));
  }

  /// Notes that the host has made this many more records durable.
  void saved(int records) {
    durableRecords += records;
  }

  /// Returns the oldest pending record if it has become durable, or else null.
  @Nullable JournalRecord durable() {
    var head = pending.peek();
    return head != null && isComplete(head) ? head.record() : null;
  }

  /// Whether a record that no written record precedes is durable, or need not be written.
  private boolean isComplete(Pending first) {
    return durableRecords > 0 || !isWritten(first.record());
  }

  /// Whether the kernel may complete a journal entry that is due. An entry that is written may
  /// complete before an older `ExportGo`.
  boolean isDurable(Entry entry) {
    var next = next(entry);
    return next.record() instanceof Logged && isComplete(next);
  }

  /// Returns the oldest pending record that `entry` cannot overtake, which may be its own.
  private Pending next(Entry entry) {
    return pending.stream()
        .filter(it -> entry instanceof Entry.ExportGo || isWritten(it.record()))
        .findFirst()
        .orElseThrow();
  }

  /// Applies the record of a durable journal entry, which the kernel has just completed.
  void commit(Entry entry) {
    var next = next(entry);
    pending.remove(next);
    apply(next);
  }

  /// Applies a durable record to the storage, and runs the record's callback.
  private void apply(Pending head) {
    durableRecords -= isWritten(head.record()) ? 1 : 0;
    if (isWritten(head.record()) && !(head.record() instanceof Checkpoint)) {
      shared.lineage = shared.lineage.grown(1);
    }
    store(shared, head.record());
    shared.space.applied(head.growth());
    head.then().run();
  }

  /// Applies the pending records that have become durable, and writes a checkpoint if one is due.
  /// Stops at the first record that holds one of the kernel's journal entries. Such a record is
  /// applied only after the kernel has taken the step in which the entry becomes durable.
  ///
  /// A checkpoint is written only when no record is pending, because only then does the storage
  /// match the journal. During a migration, the journal may exceed its usual size limit by 16 MiB
  /// before a checkpoint becomes due.
  void advance() {
    while (durable() != null && !(durable() instanceof Logged)) {
      apply(pending.remove());
    }
    var m = shared.mds;
    boolean isMigrating = !m.exports().isEmpty() || !m.imports().isEmpty();
    isCheckpointDue |= room + (isMigrating ? MIGRATION_ALLOWANCE : 0) < 0;
    if (isCheckpointDue && pending.isEmpty()) {
      isCheckpointDue = false;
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
              shared.storage.pack(_ -> true),
              shared.lineage),
          () -> {});
    }
  }

  /// Requests a checkpoint. Call this after changing state that is stored only in checkpoints.
  void demandCheckpoint() {
    isCheckpointDue = true;
  }

  boolean awaitsCheckpoint() {
    return isCheckpointDue || (pending.peek() instanceof Pending(Checkpoint _, _, _));
  }

  boolean isIdle() {
    return !isCheckpointDue && pending.isEmpty();
  }
}
