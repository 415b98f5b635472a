package tern.examples.microraft;

import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The disk of one server. A crash loses every change to the log that has not been flushed.
final class Disk implements RaftStore {
  private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

  private RaftEndpointPersistentState endpoint;
  private RaftGroupMembersView members;
  private RaftTermPersistentState term = MODELS.createRaftTermPersistentStateBuilder().build();
  private Log written = new Log(new TreeMap<>(), null);
  private Log flushed = written.copy();

  /// Log entries by index, and the only chunk of the latest snapshot, or null.
  private record Log(NavigableMap<Long, LogEntry> entries, SnapshotChunk snapshot) {
    Log copy() {
      return new Log(new TreeMap<>(entries), snapshot);
    }

    boolean has(long index, Object operation) {
      return index <= snapshotIndex()
          || (entries.containsKey(index) && entries.get(index).getOperation().equals(operation));
    }

    long snapshotIndex() {
      return snapshot == null ? 0 : snapshot.getIndex();
    }
  }

  /// Whether the operation with a log index would survive a crash.
  boolean keeps(long index, Object operation) {
    return flushed.has(index, operation);
  }

  /// Whether the log has an operation at an index, flushed or not.
  boolean has(long index, Object operation) {
    return written.has(index, operation);
  }

  /// Returns the index of the last entry, flushed or not.
  long lastIndex() {
    long last = written.entries.isEmpty() ? 0 : written.entries.lastKey();
    return Math.max(last, written.snapshotIndex());
  }

  /// Whether a snapshot has replaced the entry at an index, and later entries exist.
  boolean isCompacted(long index) {
    return index > 0 && index < lastIndex() && !written.entries.containsKey(index);
  }

  void crash() {
    written = flushed.copy();
  }

  RestoredRaftState restore() {
    var chunk = flushed.snapshot;
    var snapshot =
        chunk == null
            ? null
            : MODELS
                .createSnapshotEntryBuilder()
                .setIndex(chunk.getIndex())
                .setTerm(chunk.getTerm())
                .setSnapshotChunks(List.of(chunk))
                .setGroupMembersView(chunk.getGroupMembersView())
                .build();
    var entries = new ArrayList<>(flushed.entries.values());
    return new RestoredRaftState(endpoint, members, term, snapshot, entries);
  }

  @Override
  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) {
    this.endpoint = endpoint;
  }

  @Override
  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
    this.members = members;
  }

  @Override
  public void persistAndFlushTerm(RaftTermPersistentState term) {
    this.term = term;
  }

  @Override
  public void persistLogEntries(List<LogEntry> entries) {
    entries.forEach(entry -> written.entries.put(entry.getIndex(), entry));
  }

  @Override
  public void persistSnapshotChunk(SnapshotChunk chunk) {
    written = new Log(written.entries, chunk);
  }

  @Override
  public void truncateLogEntriesFrom(long index) {
    written.entries.tailMap(index, true).clear();
  }

  @Override
  public void truncateLogEntriesUntil(long index) {
    written.entries.headMap(index, true).clear();
  }

  @Override
  public void deleteSnapshotChunks(long index, int count) {
    // A snapshot has one chunk, so none is ever incomplete.
  }

  @Override
  public void flush() {
    flushed = written.copy();
  }
}
