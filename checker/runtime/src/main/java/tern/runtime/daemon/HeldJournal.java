package tern.runtime.daemon;

import io.vavr.collection.Vector;
import java.util.ArrayDeque;
import java.util.Queue;
import tern.runtime.Journal;
import tern.runtime.JournalRecord;
import tern.runtime.JournalRecord.Checkpoint;

/// A journal that delays its writes, so that a trace can be replayed exactly. It holds back each
/// journal entry of the kernel until the replay reaches the step at which that entry becomes
/// durable.
final class HeldJournal implements Journal {
  private final Journal journal;
  private final Queue<JournalRecord> held = new ArrayDeque<>();
  private int writing;

  HeldJournal(Journal journal) {
    this.journal = journal;
  }

  @Override
  public Vector<JournalRecord> read() {
    return journal.read();
  }

  @Override
  public void append(JournalRecord record) {
    held.add(record);
    if (record instanceof Checkpoint) {
      release(held.size());
    }
  }

  void release(int records) {
    for (int i = 0; i < records; i++) {
      journal.append(held.remove());
      writing++;
    }
  }

  @Override
  public int saved() {
    int saved = journal.saved();
    writing -= saved;
    return saved;
  }

  boolean isIdle() {
    return writing == 0;
  }
}
